// A box of variables, and the choice of a real instance to fill it from.
import { useRef, useState } from 'preact/hooks';
import { about } from '../../api/changes';
import { explain } from '../../api/client';
import { useLive } from '../../app/live';
import type { Variables } from '../../form/values';
import { Button } from '../../ui/Button';
import { Field } from '../../ui/Field';
import { parseVariables } from '../../variables/values';
import type { Source } from './real';
import type { Sample } from './session';

/** Undefined while the text is not a JSON object. */
export function variablesOf({ text }: Sample) {
  try {
    return parseVariables(text);
  } catch {
    return undefined;
  }
}

interface SampleFieldProps {
  label: string;
  sample: Sample;
  /** In place of the general one. */
  hint?: string;
  error?: string;
  onChange: (sample: Sample) => void;
}

/** `variablesIn` reads it from the form around it. */
export function SampleField({ label, sample, hint, error, onChange }: SampleFieldProps) {
  return (
    <div>
      <Field
        label={label}
        hint={sample.origin ? `From ${sample.origin}.` : (hint ?? 'A JSON object, such as {"amount": 20}')}
        error={error}
      >
        <textarea
          name="variables"
          class="mono"
          rows={5}
          spellcheck={false}
          value={sample.text}
          onInput={(event) => onChange({ text: event.currentTarget.value, missing: sample.missing })}
        />
      </Field>
      <MissingValues sample={sample} given={variablesOf(sample)} />
    </div>
  );
}

const REASONS = { masked: 'masked for you', lost: 'no longer in the history' };

/** Names the variables of the real instance that the user has not replaced. */
export function MissingValues({ sample, given = {} }: { sample?: Sample; given?: Variables }) {
  const missing = sample?.missing?.filter(({ name }) => !Object.hasOwn(given, name)) ?? [];
  if (!missing.length) return null;
  return (
    <p class="hint wrong user-text" role="note">
      Left out: {missing.map(({ name, reason }) => `${name} (${REASONS[reason]})`).join(', ')}. The result can differ
      from the real one, so enter values of your own.
    </p>
  );
}

interface RealChoiceProps {
  source: Source;
  /** Whether its panel is visible, so that the list is worth keeping current. */
  isShown: boolean;
  onRead: (sample: Sample) => void;
}

export function RealChoice({ source, isShown, onRead }: RealChoiceProps) {
  const [typed, setTyped] = useState('');
  const [problem, setProblem] = useState('');
  const [isBusy, setBusy] = useState(false);
  const latest = useRef({});
  const recent = useLive(async (signal) => (isShown ? source.recent(signal) : []), [source.id, isShown], {
    quiet: true,
    // On a cluster, the list would otherwise change while the user chooses.
    concerns: (change): boolean =>
      isShown && !recent.data?.length && about('process-instances', 'decision-instances')(change),
  });

  async function read(key: string) {
    if (!key) return;
    const request = (latest.current = {});
    setBusy(true);
    const outcome = await source.read(key).catch((error: unknown) => explain(error));
    if (latest.current !== request) return;
    setBusy(false);
    setProblem(typeof outcome === 'string' ? outcome : '');
    if (typeof outcome === 'string') return;
    setTyped('');
    onRead(outcome);
  }
  function readTyped(event: Event) {
    event.preventDefault();
    void read(typed.trim());
  }
  return (
    <div class="run-real">
      <Field label="Copy from an instance" error={problem || (recent.error ? explain(recent.error) : null)}>
        <select value="" disabled={!recent.data?.length} onChange={(event) => read(event.currentTarget.value)}>
          <option value="">{recent.data?.length === 0 ? 'None found' : 'Choose a recent one'}</option>
          {recent.data?.map(({ key, label }) => (
            <option key={key} value={key}>
              {label}
            </option>
          ))}
        </select>
      </Field>
      <div class="actions">
        <input
          aria-label="Key of an instance"
          placeholder="Or enter its key"
          value={typed}
          onInput={(event) => setTyped(event.currentTarget.value)}
          onKeyDown={(event) => event.key === 'Enter' && readTyped(event)}
        />
        <Button disabled={!typed.trim()} busy={isBusy} onClick={readTyped}>
          Copy
        </Button>
      </div>
    </div>
  );
}
