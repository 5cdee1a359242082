// Replays recent instances against the draft as soon as it opens.
import { useLayoutEffect } from 'preact/hooks';
import { ReplayResults, useReplay } from '../../pages/replay/Results';
import { Button } from '../../ui/Button';
import { Dialog } from '../../ui/Dialog';
import type { TextFile } from '../editing';
import { encodeFile } from '../encodeFile';

const DAYS = 30;

interface ReplayDialogProps {
  processId: string;
  tenantId: string;
  files: { file: TextFile; processIds: string[] }[];
}

export function ReplayDialog({ processId, tenantId, files }: ReplayDialogProps) {
  const replay = useReplay();
  useLayoutEffect(() => {
    const changed = files.map(({ file, processIds }) => ({ ...encodeFile(file), xml: file.text, processIds }));
    void replay.start(changed, { processDefinitionId: processId, tenantId }, DAYS);
  }, []);
  return (
    <Dialog wide title="Replay">
      <p class="quiet user-text">
        The instances that ended in the last {DAYS} days run again in memory, with{' '}
        {files.map(({ file }) => file.name).join(', ')}. Nothing is deployed, and no worker is called.
      </p>
      {replay.isRunning ? (
        <p>
          Replaying… <Button onClick={replay.stop}>Stop</Button>
        </p>
      ) : (
        !replay.outcome && !replay.failure && <p>The replay was stopped.</p>
      )}
      <ReplayResults replay={replay} />
    </Dialog>
  );
}
