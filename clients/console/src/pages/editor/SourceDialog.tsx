// The XML or JSON of a file, as plain text.
import { useLayoutEffect, useState } from 'preact/hooks';
import { explain } from '../../api/client';
import type { Kind } from '../../editor/editing';
import { parseXml } from '../../editor/omissions';
import { Button } from '../../ui/Button';
import { Dialog } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import type { Owner } from './owners';

function parseJson(text: string): { components?: unknown } | null {
  try {
    return JSON.parse(text);
  } catch (error) {
    throw new Error(`The file is not valid JSON: ${explain(error)}`, { cause: error });
  }
}

/** Throws if the text is not a file of this kind. */
function checkSource(kind: Kind, text: string) {
  if (kind === 'form') {
    if (!Array.isArray(parseJson(text)?.components))
      throw new Error('A form is a JSON object with a list named "components".');
    return;
  }
  const { localName, namespaceURI } = parseXml(text).documentElement;
  const standard = kind.toUpperCase();
  if (localName !== 'definitions' || !namespaceURI?.includes(`/spec/${standard}/`))
    throw new Error(`The root element must be <definitions> in the ${standard} namespace.`);
}

/** Setting the text puts the cursor at its end, and the dialog's focus would scroll there. */
const startAtTop = (field: HTMLTextAreaElement | null) => field?.setSelectionRange(0, 0);

export function SourceDialog({ owner }: { owner: Owner }) {
  const fresh = () => ({ from: owner.file, text: owner.file.text });
  const [source, setSource] = useState(() => owner.source ?? fresh());
  const [isResumed, setResumed] = useState(!!owner.source);
  const { from, text } = source;

  function change(now: typeof source) {
    owner.source = now.text === now.from.text ? undefined : now;
    setSource(now);
  }

  function apply() {
    if (!owner.source) return;
    checkSource(from.kind, text);
    owner.send({ type: 'rewritten', from, text });
    owner.source = undefined;
  }

  useLayoutEffect(() => {
    const ask = (event: Event) => owner.source && event.preventDefault();
    addEventListener('beforeunload', ask);
    return () => removeEventListener('beforeunload', ask);
  }, []);

  return (
    <Dialog title={`Edit ${owner.file.name}`} confirm="Apply" decline="Close" wide onConfirm={apply}>
      {isResumed && (
        <div class="editor-choice">
          <p>
            You typed this text earlier, and have not applied it.
            {from.text !== owner.file.text && ' The file has changed since, and applying replaces those changes.'}
          </p>
          <Button
            onClick={() => {
              change(fresh());
              setResumed(false);
            }}
          >
            Discard this text
          </Button>
        </div>
      )}
      <Field
        label={from.kind === 'form' ? 'JSON' : 'XML'}
        hint="Applying changes the draft, and clears the undo history."
      >
        <textarea
          class="mono editor-source"
          ref={startAtTop}
          wrap="off"
          spellcheck={false}
          autocapitalize="off"
          value={text}
          onInput={(event) => change({ from, text: event.currentTarget.value })}
        />
      </Field>
    </Dialog>
  );
}
