// Replays recent instances against a set of files as soon as it opens.
import { useLayoutEffect, useState } from 'preact/hooks';
import { executableProcessIds } from '../../diagram/model';
import { kindOf } from '../../pages/editor/file';
import { ReplayResults, useReplay } from '../../pages/replay/Results';
import { Button } from '../../ui/Button';
import { Dialog } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import type { TextFile } from '../editing';
import { encodeFile } from '../encodeFile';

const DAYS = 30;

interface ReplayDialogProps {
  /** The processes, decisions and forms that replace the default versions. */
  files: TextFile[];
  tenantId: string;
  /** The processes whose instances can be replayed; at least one. The first is replayed first. */
  processIds: string[];
}

export function ReplayDialog({ files, tenantId, processIds }: ReplayDialogProps) {
  const [processId, setProcessId] = useState(processIds[0]!);
  return (
    <Dialog wide title="Replay">
      <p class="quiet user-text">
        The instances that ended in the last {DAYS} days run again in memory, with{' '}
        {files.map((file) => file.name).join(', ')}. Nothing is deployed, and no worker is called.
      </p>
      {processIds.length > 1 && (
        <Field label="Instances of">
          <select value={processId} onChange={(event) => setProcessId(event.currentTarget.value)}>
            {processIds.map((id) => (
              <option key={id}>{id}</option>
            ))}
          </select>
        </Field>
      )}
      <ProcessReplay key={processId} {...{ files, tenantId, processId }} />
    </Dialog>
  );
}

function ProcessReplay({ files, tenantId, processId }: { files: TextFile[]; tenantId: string; processId: string }) {
  const replay = useReplay();
  useLayoutEffect(() => {
    const changed = files.map((file) => ({
      ...encodeFile(file),
      xml: file.text,
      processIds: kindOf(file.name) === 'bpmn' ? executableProcessIds(file.text) : [],
    }));
    void replay.start(changed, { processDefinitionId: processId, tenantId }, DAYS);
  }, []);
  return (
    <>
      {replay.isRunning ? (
        <p>
          Replaying… <Button onClick={replay.stop}>Stop</Button>
        </p>
      ) : (
        !replay.outcome && !replay.failure && <p>The replay was stopped.</p>
      )}
      <ReplayResults replay={replay} />
    </>
  );
}
