// The editor for forms: form-js, and a preview in the view that the inbox uses.
import { FormEditor as Editor } from '@bpmn-io/form-js-editor';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { explain } from '../../api/client';
import { readSchema } from '../../form/schema';
import type { EditorProps } from '../editing';
import { SamplePreview } from '../run/SamplePreview';
import { useSheet } from '../useSheet';
import { type Commands, ViewBar } from '../ViewBar';
import { FormClipboardModule } from './clipboard';
import { FormFile, withRows } from './file';
import sheet from './form.css' with { type: 'css' };
import { NamingModule } from './naming';
import { placeholders } from './placeholders';

const OPEN_GENERAL_GROUP = {
  getGroups: () => (groups: { id: string }[]) =>
    groups.map((group) => (group.id === 'general' ? { ...group, shouldOpen: true } : group)),
};

interface Panel {
  registerProvider(provider: typeof OPEN_GENERAL_GROUP, priority: number): void;
}

export default function FormEditor(props: EditorProps) {
  const container = useRef<HTMLDivElement>(null);
  const latest = useRef(props);
  latest.current = props;
  const [commands, setCommands] = useState<Commands | null>();
  const [isPreview, setPreview] = useState(false);
  const [, redraw] = useState({});

  useSheet(sheet);
  useLayoutEffect(() => {
    // With a delay, the last characters that were typed would reach the draft only after it has been saved.
    const editor = new Editor({
      container: container.current,
      debounce: false,
      additionalModules: [placeholders, FormClipboardModule, NamingModule],
    });
    editor.get<Panel>('propertiesPanel').registerProvider(OPEN_GENERAL_GROUP, 1);
    let isMounted = true;
    async function start() {
      await editor.importSchema(withRows(readSchema(props.text, false)));
      if (!isMounted) return;
      const file = new FormFile(props.text, editor.getSchema());
      editor.on('formField.updateId', ({ formField, newId }: { formField: { id: string }; newId: string }) =>
        file.rename(formField.id, newId),
      );
      editor.on('commandStack.changed', () => {
        redraw({});
        latest.current.onChange(file.textOf(editor.getSchema()));
      });
      setCommands(editor.get<Commands>('commandStack'));
    }
    start().catch((error) => {
      if (!isMounted) return;
      setCommands(null);
      latest.current.onFault(`The form cannot be opened: ${explain(error)}`);
    });
    return () => {
      isMounted = false;
      editor.destroy();
    };
  }, []);

  const views = [
    { name: 'Design', isShown: !isPreview, show: () => setPreview(false) },
    { name: 'Preview', isShown: isPreview, show: () => setPreview(true) },
  ];
  return (
    <div class="form-editor" aria-busy={commands === undefined} hidden={commands === null}>
      <ViewBar views={views} commands={commands ?? undefined} />
      <div class="form-design form-view bio-theme-parent" ref={container} hidden={isPreview} />
      {isPreview && (
        <section class="form-preview" aria-label="Preview" tabIndex={0}>
          <div class="card">
            <SamplePreview editing={props.editing} />
          </div>
        </section>
      )}
    </div>
  );
}
