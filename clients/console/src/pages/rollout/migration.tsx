// Migrates running instances to the default version, with the batch migration of the instance list.
import '../../rollout/rollout.css';
import type { RolloutStatus } from '../../api/types';
import { act } from '../../app/command';
import { createBatch, READ_INSTANCE, REPAIR_INSTANCE } from '../../app/needs';
import { notify } from '../../app/notice';
import { lacks } from '../../app/user';
import { Button } from '../../ui/Button';
import { Dialog, show } from '../../ui/Dialog';
import { counted } from '../../ui/format';
import { readRunning, runningIn } from './calls';

type Target = Pick<RolloutStatus, 'processDefinitionId' | 'tenantId' | 'defaultVersion'>;

/** A process with its default version, and which versions that has replaced. */
export interface Replacement {
  status: Target;
  isReplaced: (version: number) => boolean;
}

export const lacksMigration = ({ processDefinitionId }: Target) =>
  lacks(createBatch('MIGRATE_PROCESS_INSTANCE')) ?? lacks(REPAIR_INSTANCE, processDefinitionId);

/** Why `readRunning` has no result. */
export const whyUncounted = ({ processDefinitionId }: Target) => {
  const lack = lacks(READ_INSTANCE, processDefinitionId);
  return lack ? `You cannot count them. ${lack}` : 'They could not be counted.';
};

/** Asks which of the `versions`, if there are several. */
export async function migrateToDefault(status: Target, versions: number[]) {
  const { processDefinitionId, tenantId, defaultVersion } = status;
  const processDefinitionVersion = versions.length > 1 ? { $in: versions } : versions[0];
  const { askToMigrate } = await import('../instances/migrate-many');
  await askToMigrate(
    { filter: { processDefinitionId, tenantId, processDefinitionVersion }, onBegun() {} },
    { proposedKey: defaultVersion?.processDefinitionKey, needsDryRun: true },
  );
}

/** The instances that run in the replaced versions. `total` is null if they cannot be counted. */
async function leftBehind({ status, isReplaced }: Replacement) {
  // The change has succeeded in any case.
  const running = await readRunning(status).catch(() => null);
  const replaced = running?.filter((one) => isReplaced(one.processDefinitionVersion) && runningIn(one) > 0) ?? [];
  const versions = replaced.map((one) => one.processDefinitionVersion).sort((a, b) => a - b);
  return { status, versions, total: running && replaced.reduce((sum, one) => sum + runningIn(one), 0) };
}

/** Says what is `done`, and offers to migrate the instances of the replaced versions. Says `none` if there are none. */
export async function offerMigration(replacements: Replacement[], done: string, none = done) {
  const left = (await Promise.all(replacements.map(leftBehind))).filter((one) => one.total !== 0);
  if (!left.length) return notify(none);
  const only = left.length === 1 && left[0]?.total ? left[0] : undefined;
  show(
    <Dialog
      title={done}
      confirm={only && 'Migrate instances'}
      decline="Not now"
      disabled={only && lacksMigration(only.status)}
      onConfirm={() => only && migrateToDefault(only.status, only.versions)}
    >
      {left.map(({ status, versions, total }) => (
        <div key={status.processDefinitionId} class="migration-offer">
          <p class="user-text">
            {replacements.length > 1 && `${status.processDefinitionId}: `}
            {total ? (
              <>
                <strong>{counted(total, 'instance')}</strong> still {total === 1 ? 'runs' : 'run'} in{' '}
                {versions.length > 1 ? 'versions' : 'version'} {versions.join(', ')}. You can migrate running instances
                to version {status.defaultVersion?.version} after a dry run, now or later.
              </>
            ) : (
              `Instances may still run in other versions, and stay there until they are migrated. ${whyUncounted(status)}`
            )}
          </p>
          {!only && total && (
            <Button disabled={lacksMigration(status)} onClick={() => act('', () => migrateToDefault(status, versions))}>
              Migrate {status.processDefinitionId}
            </Button>
          )}
        </div>
      ))}
    </Dialog>,
  );
}
