// Promotion and rollback, which decide the default version.
import { useState } from 'preact/hooks';
import type { RolloutStatus, RolloutVersion } from '../../api/types';
import { useCommand } from '../../app/command';
import { useLive } from '../../app/live';
import { DEPLOY, READ_INSTANCE } from '../../app/needs';
import { lacks, may } from '../../app/user';
import { markOf } from '../../rollout/statuses';
import { Button } from '../../ui/Button';
import { Dialog } from '../../ui/Dialog';
import { makeDefault, readComparison } from './calls';
import { Summary } from './Figures';
import { offerMigration } from './migration';
import { VersionField } from './VersionField';

interface DecisionProps {
  /** As the page showed it when the dialog was opened. */
  status: RolloutStatus;
  versions: RolloutVersion[];
}

async function promote(seen: RolloutStatus, version: number) {
  const status = await makeDefault(seen, 'promotion', version);
  await offerMigration([{ status, isReplaced: (other) => other < version }], `Version ${version} is the default`);
}

export async function rollBack(seen: RolloutStatus, version: number) {
  const status = await makeDefault(seen, 'rollback', version);
  await offerMigration([{ status, isReplaced: (other) => other > version }], `Rolled back to version ${version}`);
}

/** The server's verdict on a version against the default, if it has one. */
function Verdict({ status, version }: { status: RolloutStatus; version: number }) {
  const isWanted = status.defaultVersion && may(READ_INSTANCE, status.processDefinitionId);
  const { data } = useLive(
    async (signal) => (isWanted ? readComparison(status, { candidateVersion: String(version) }, signal) : null),
    [version],
    { concerns: () => false, quiet: true },
  );
  return data ? <Summary comparison={data} /> : null;
}

/** The first of the `versions` is selected. */
export function PromotionDialog({ status, versions }: DecisionProps) {
  const [version, setVersion] = useState(versions[0]!.version);
  const former = status.defaultVersion?.version;
  return (
    <Dialog title="Promote a version" confirm={`Promote version ${version}`} onConfirm={() => promote(status, version)}>
      <VersionField label="Version" status={status} versions={versions} value={version} onChange={setVersion} />
      <p>
        Version {version} {former ? `replaces version ${former} as` : 'becomes'} the default, and gets all new
        instances. Running instances stay in their version until you migrate them.
      </p>
      <Verdict status={status} version={version} />
    </Dialog>
  );
}

/** The `versions` are the newest first, and include the default version if there is a rollout to end. */
export function RollbackDialog({ status, versions }: DecisionProps) {
  const released = versions.find((one) => !markOf([status], one.processDefinitionKey)?.isWithheld);
  const [version, setVersion] = useState((released ?? versions[0]!).version);
  const former = status.defaultVersion?.version;
  return (
    <Dialog
      title="Roll back"
      confirm={`Roll back to version ${version}`}
      danger
      onConfirm={() => rollBack(status, version)}
    >
      <VersionField label="Version" status={status} versions={versions} value={version} onChange={setVersion} />
      <p>
        {status.rollout && `The rollout of version ${status.rollout.version} ends. `}
        Version {version} {version === former ? 'stays' : `replaces version ${former} as`} the default, and gets all new
        instances. Running instances stay in their version until you migrate them.
      </p>
    </Dialog>
  );
}

/** Confirms a stop by the guard. */
export function Confirmation({ rollBack }: { rollBack: () => Promise<void> }) {
  const { run, busy } = useCommand();
  return (
    <Button
      title="Ends the alert, and offers to migrate the running instances"
      busy={busy}
      disabled={lacks(DEPLOY, '*')}
      onClick={() => run('', rollBack)}
    >
      Confirm rollback
    </Button>
  );
}
