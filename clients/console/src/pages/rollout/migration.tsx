// Migrates running instances to the default version, with the batch migration of the instance list.
import type { RolloutStatus, VersionStatistics } from '../../api/types';
import { createBatch, REPAIR_INSTANCE } from '../../app/needs';
import { notify } from '../../app/notice';
import { lacks } from '../../app/user';
import { Dialog, show } from '../../ui/Dialog';
import { counted } from '../../ui/format';
import { readRunning, runningIn } from './calls';

export const lacksMigration = ({ processDefinitionId }: RolloutStatus) =>
  lacks(createBatch('MIGRATE_PROCESS_INSTANCE')) ?? lacks(REPAIR_INSTANCE, processDefinitionId);

/** Asks which of the `versions`, if there are several. */
export async function migrateToDefault(status: RolloutStatus, versions: number[]) {
  const { processDefinitionId, tenantId, defaultVersion } = status;
  const processDefinitionVersion = versions.length > 1 ? { $in: versions } : versions[0];
  const { askToMigrate } = await import('../instances/migrate-many');
  await askToMigrate(
    { filter: { processDefinitionId, tenantId, processDefinitionVersion }, onBegun() {} },
    { proposedKey: defaultVersion?.processDefinitionKey, needsDryRun: true },
  );
}

/** Says what is `done`, and offers to migrate the instances that run in the versions that `isReplaced` selects. */
export async function offerMigration(status: RolloutStatus, done: string, isReplaced: (version: number) => boolean) {
  // The change has succeeded in any case. The page reports a failure to count, and offers the migration too.
  const running: VersionStatistics[] = (await readRunning(status).catch(() => null)) ?? [];
  const replaced = running.filter((one) => isReplaced(one.processDefinitionVersion) && runningIn(one) > 0);
  if (!replaced.length) return notify(done);
  const versions = replaced.map((one) => one.processDefinitionVersion).sort((a, b) => a - b);
  const total = replaced.reduce((sum, one) => sum + runningIn(one), 0);
  show(
    <Dialog
      title={done}
      confirm="Migrate instances"
      decline="Not now"
      disabled={lacksMigration(status)}
      onConfirm={() => migrateToDefault(status, versions)}
    >
      <p>
        <strong>{counted(total, 'instance')}</strong> still {total === 1 ? 'runs' : 'run'} in{' '}
        {versions.length > 1 ? 'versions' : 'version'} {versions.join(', ')}. You can migrate running instances to
        version {status.defaultVersion?.version} after a dry run, now or later.
      </p>
    </Dialog>,
  );
}
