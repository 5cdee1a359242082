// Sets a variable for selected incidents. Only what has been previewed can be confirmed.
import { useEffect, useState } from 'preact/hooks';
import { explain, post } from '../../api/client';
import type { IncidentVariablePreview, ReceivedJob } from '../../api/types';
import { to } from '../../app/address';
import { Dialog } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { count, counted } from '../../ui/format';
import { Table } from '../../ui/Table';
import { judge } from '../../variables/values';
import { startRepair, Subject, type Target } from './Repairs';
import { SelectedIncidents } from './Selected';

const TYPING_PAUSE_MS = 500;
const SAMPLE = 5;

/** The part of a request for the typed text, or why there is none. */
function valueOf(text: string) {
  if (text.trimStart().startsWith('=')) return { part: { expression: text } };
  const { value, fault } = judge({ text });
  return fault ? { fault } : { part: { value } };
}

/** The preview of a request, which `inputs` identify. Null stands for an incomplete one. */
function usePreview(body: object | null, inputs: string) {
  const [got, setGot] = useState<{ inputs: string; preview?: IncidentVariablePreview; problem?: string }>();
  useEffect(() => {
    const reading = new AbortController();
    const read = () =>
      post<IncidentVariablePreview>('incidents/variable-update/dry-run', body, reading.signal).then(
        (preview) => setGot({ inputs, preview }),
        (error: unknown) => reading.signal.aborted || setGot({ inputs, problem: explain(error) }),
      );
    const timer = body ? window.setTimeout(() => void read(), TYPING_PAUSE_MS) : 0;
    return () => {
      clearTimeout(timer);
      reading.abort();
    };
  }, [inputs]);
  return got?.inputs === inputs ? got : undefined;
}

export function SetVariable({ topic, filter, incidents: first }: Target) {
  const [name, setName] = useState('');
  const [text, setText] = useState('');
  const [retry, setRetry] = useState(true);
  const [failedStarts, setFailedStarts] = useState(0);
  const { part, fault } = valueOf(text);
  const body = name.trim() && text.trim() && part ? { filter, name: name.trim(), retry, ...part } : null;
  const { preview, problem } = usePreview(body, JSON.stringify([name, text, retry, failedStarts])) ?? {};
  const selected = preview?.incidents ?? first;
  const incidents = counted(selected.count, 'incident');

  async function start() {
    try {
      await startRepair('variable-update', { ...body, expectedFingerprint: selected.fingerprint }, topic, retry);
    } catch (error) {
      // The selection may have changed.
      setFailedStarts(failedStarts + 1);
      throw error;
    }
  }

  return (
    <Dialog
      title="Set a variable"
      wide
      confirm={retry ? `Set and retry ${incidents}` : `Set for ${incidents}`}
      disabled={!preview || preview.failedCount === preview.selectedCount}
      onConfirm={start}
    >
      <Subject topic={topic} />
      <SelectedIncidents incidents={selected} />
      <div class="incident-variable">
        <Field label="Name" hint="A variable, or a member such as customer.zip">
          <input
            class="mono"
            spellcheck={false}
            value={name}
            onInput={({ currentTarget }) => setName(currentTarget.value)}
          />
        </Field>
        <Field
          label="Value"
          hint="JSON, plain text, or FEEL after an equals sign, such as =number(amount)"
          error={fault}
        >
          <input
            class="mono"
            spellcheck={false}
            value={text}
            onInput={({ currentTarget }) => setText(currentTarget.value)}
          />
        </Field>
      </div>
      <Field inline label="Then retry with current inputs">
        <input type="checkbox" checked={retry} onChange={({ currentTarget }) => setRetry(currentTarget.checked)} />
      </Field>
      <section class="incident-preview" aria-label="Preview" aria-live="polite">
        {problem ? (
          <p class="problem user-text">{problem}</p>
        ) : preview ? (
          <Preview preview={preview} />
        ) : (
          <p class="quiet">{body ? 'Trying it…' : 'Enter a name and a value to see what would change.'}</p>
        )}
      </section>
    </Dialog>
  );
}

function Preview({ preview }: { preview: IncidentVariablePreview }) {
  const { selectedCount, triedCount, failedCount, sharedCount, changes, failures } = preview;
  if (!selectedCount) return <p class="quiet">These incidents have been resolved.</p>;
  const hasJobs = changes.some((one) => one.job);
  return (
    <>
      <p>
        It can be set for <strong>{count(triedCount - failedCount)}</strong> of{' '}
        {triedCount < selectedCount && 'the first '}
        {counted(triedCount, 'incident')}.{sharedCount > 0 && ` A variable that several of them share is set once.`}
      </p>
      {failures.map(({ message, details, count: failed, processInstanceKeys: [first] }, at) => (
        <p key={at} class="problem user-text">
          {count(failed)} would fail, such as <a href={to(['instance', first!])}>{first}</a>: {message}.{' '}
          {details.join(' ')}
        </p>
      ))}
      {[...new Set(changes.flatMap((one) => one.warnings))].map((text) => (
        <p key={text} class="wrong user-text">
          {text}
        </p>
      ))}
      {changes.length > 0 && (
        <Table label="Sample of the changes">
          <thead>
            <tr>
              <th class="wide-only">Instance</th>
              <th class="wide-only">Scope</th>
              <th>Old value</th>
              <th>New value</th>
              {hasJobs && <th>The worker receives</th>}
            </tr>
          </thead>
          <tbody>
            {changes.slice(0, SAMPLE).map((one) => (
              <tr key={one.incidentKey}>
                <td class="wide-only">{one.processInstanceKey}</td>
                <td class="user-text wide-only">
                  {one.scopeKey === one.processInstanceKey ? 'Process' : one.scopeElementId}
                </td>
                <td class="wraps user-text">
                  {one.oldValue === null ? <span class="quiet">Not set</span> : <code>{one.oldValue}</code>}
                </td>
                <td class="wraps user-text">
                  <code>{one.newValue}</code>
                </td>
                {hasJobs && <td class="wraps user-text">{one.job && <Received job={one.job} />}</td>}
              </tr>
            ))}
          </tbody>
        </Table>
      )}
    </>
  );
}

/** The changed variables of a job, and its other ones on request. */
function Received({ job: { elementId, variables, omittedVariables } }: { job: ReceivedJob }) {
  const lines = (isChanged: boolean) =>
    variables
      .filter((one) => one.isChanged === isChanged)
      .map(({ name, value }) => (
        <p key={name}>
          <code>
            {name} = {value}
          </code>
        </p>
      ));
  const unchanged = lines(false);
  return (
    <>
      {lines(true)}
      {unchanged.length + omittedVariables > 0 && (
        <details>
          <summary>
            {counted(unchanged.length + omittedVariables, 'other variable')} at {elementId}
          </summary>
          {unchanged}
          {omittedVariables > 0 && <p class="quiet">And {count(omittedVariables)} more</p>}
        </details>
      )}
    </>
  );
}
