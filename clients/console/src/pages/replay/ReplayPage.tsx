// Runs ended instances against changed files, and shows what would have been different.
import { useState } from 'preact/hooks';
import { explain } from '../../api/client';
import { Button } from '../../ui/Button';
import { Field } from '../../ui/Field';
import { Actions, PageHead } from '../../ui/Page';
import { type ChangedFile, readFile } from './files';
import { ReplayResults, useReplay } from './Results';

const PERIODS = [
  [1, 'Last 24 hours'],
  [7, 'Last 7 days'],
  [30, 'Last 30 days'],
  [0, 'Any time'],
] as const;

export default function ReplayPage() {
  const [files, setFiles] = useState<ChangedFile[]>([]);
  const [processId, setProcessId] = useState('');
  const [days, setDays] = useState(30);
  const [accepted, setAccepted] = useState('');
  const replay = useReplay();

  async function choose(chosen: File[]) {
    const read = await Promise.all(chosen.map(readFile));
    setFiles(read);
    // An ID that came from the previous files gives way to that of the new ones.
    const [before, next] = [files, read].map((all) => all.flatMap((file) => file.processIds)[0]);
    setProcessId((current) => (current === '' || current === before ? (next ?? current) : current));
  }

  function run(event: Event) {
    event.preventDefault();
    const accept = accepted
      .split(',')
      .map((id) => id.trim())
      .filter(Boolean);
    void replay.start(files, { processDefinitionId: processId.trim(), accept }, days);
  }

  return (
    <>
      <PageHead title="Replay">
        <p class="quiet">
          Run ended instances against changed models to see what differs from the default versions. Nothing is deployed,
          and no worker is called.
        </p>
      </PageHead>
      <form class="card replay-form" onSubmit={run}>
        <Field label="Changed BPMN, DMN and form files">
          <input
            type="file"
            accept=".bpmn,.dmn,.form"
            multiple
            required
            onChange={({ currentTarget: input }) =>
              void choose([...(input.files ?? [])]).catch((error) => replay.setFailure(explain(error)))
            }
          />
        </Field>
        <Field label="Process ID">
          <input required value={processId} onInput={(event) => setProcessId(event.currentTarget.value)} />
        </Field>
        <Field label="Ended">
          <select value={days} onChange={(event) => setDays(Number(event.currentTarget.value))}>
            {PERIODS.map(([value, label]) => (
              <option key={value} value={value}>
                {label}
              </option>
            ))}
          </select>
        </Field>
        <Field label="Accepted IDs, separated by commas">
          <input value={accepted} onInput={(event) => setAccepted(event.currentTarget.value)} />
        </Field>
        <Actions>
          <Button kind="primary" type="submit" busy={replay.isRunning}>
            Replay
          </Button>
          {replay.isRunning && <Button onClick={replay.stop}>Stop</Button>}
        </Actions>
      </form>
      <ReplayResults replay={replay} />
    </>
  );
}
