// Shows the editor of a file. It is rendered apart from the page, so that it outlives this component.
import { render } from 'preact';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { useStore } from '../../app/store';
import type { Editing, EditorProps } from '../../editor/editing';
import { IsEditorShown } from '../../editor/useSheet';
import { markOpened, type Owner } from './owners';
import { Part } from './Part';
import { EDITORS } from './parts';
import { leaveFields } from './typing';

export function KeptEditor({ owner, editing }: { owner: Owner; editing: Editing }) {
  const place = useRef<HTMLDivElement>(null);
  const { file, editor } = useStore(owner.state);
  const { key } = editor;
  const props = useMemo<EditorProps>(
    () => ({
      text: file.text,
      editing,
      onChange: (text) => owner.send({ type: 'edited', key, text }),
      onFault: (message) => owner.send({ type: 'faulted', key, message }),
      onModeler: owner.modeler.set,
    }),
    [key, file.text, editing],
  );
  const draw = useRef<(isShown: boolean) => void>(null);

  useLayoutEffect(() => {
    place.current!.append(owner.element);
    markOpened(owner);
    return () => {
      leaveFields();
      // An editor cannot measure its diagram outside the page, so one that is still loading starts again.
      if (owner.element.querySelector(':scope > [aria-busy="false"]')) draw.current!(false);
      else owner.closeEditor();
      owner.element.remove();
    };
  }, []);

  useLayoutEffect(() => {
    draw.current = (isShown) =>
      render(
        <IsEditorShown.Provider value={isShown}>
          <Part key={key} load={EDITORS[editing.kind].load} props={props} />
        </IsEditorShown.Provider>,
        owner.element,
      );
    draw.current(true);
  }, [props]);

  return <div class="editor-place" ref={place} />;
}
