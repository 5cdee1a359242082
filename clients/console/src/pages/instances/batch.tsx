// One command for many instances: what it will touch is counted before, and its progress is shown while it runs.
import { about } from '../../api/changes';
import { get, post, search, unlessForbidden } from '../../api/client';
import type { BatchOperation, ChangePreview, CreatedBatchOperation } from '../../api/types';
import { to } from '../../app/address';
import { useLive } from '../../app/live';
import { READ_BATCH } from '../../app/needs';
import { store, useStore } from '../../app/store';
import { may } from '../../app/user';
import { ReasonField, reasonIn } from '../../notes/CancellationReason';
import { FilterReading } from '../../search/FilterReading';
import { Matches } from '../../search/Matches';
import { BatchLine } from '../../ui/BatchLine';
import { Button } from '../../ui/Button';
import { Dialog, show } from '../../ui/Dialog';
import { counted } from '../../ui/format';
import { type Filter, within } from './filters';
import { countCameBack } from './retry-outcome';

export const RUNNING = { $in: ['ACTIVE', 'SUSPENDED'] };
export const NOTHING_TO_DO = 'No instance in this selection is eligible for this operation.';

/** Of those that a filter finds, the ones that the server takes for a command. */
const TAKEN = {
  cancellation: { state: RUNNING, parentProcessInstanceKey: { $exists: false } },
  deletion: { state: { $in: ['COMPLETED', 'TERMINATED'] } },
  migration: { state: RUNNING },
  modification: { state: RUNNING },
  suspension: { state: 'ACTIVE' },
  resumption: { state: 'SUSPENDED' },
};

/** Why a command has nothing to do. */
const ONLY_FOR: Record<keyof typeof TAKEN, string> = {
  cancellation: 'Only running root instances can be canceled.',
  deletion: 'Only finished instances can be deleted.',
  migration: 'Only running instances of the source version can be migrated.',
  modification: 'Only running instances at the source element can be modified.',
  suspension: 'Only active instances can be suspended.',
  resumption: 'Only suspended instances can be resumed.',
};

/** The instances that are selected, and what is done once a command for them has begun. */
export interface Selected {
  filter: Filter;
  onBegun: () => void;
}

export interface BatchCommand {
  path: keyof typeof TAKEN;
  /** Its first word is the verb of the button. */
  title: string;
  /** What happens to them, behind their number. */
  text: string;
  /** Narrows the selection. */
  only?: Filter;
  /** Further parts of the request. */
  more?: object;
  danger?: boolean;
}

/** The batch that this tab has begun last, with the filter of the instances that it is for. */
const begun = store<{ key: string; filter: Filter | undefined } | null>(null);

/** Has `Progress` show a batch, to those who may see it. */
export function follow(batch: CreatedBatchOperation, filter?: Filter) {
  if (may(READ_BATCH)) begun.set({ key: batch.batchOperationKey, filter });
}

/** Counts, and asks before anything is changed. Throws if there is nothing to change. */
export async function askForMany(
  { filter, onBegun }: Selected,
  { path, title, text, only, more, danger }: BatchCommand,
) {
  const taken = within(filter, { ...only, ...TAKEN[path] });
  const { page } = await search('process-instances', { filter: taken, limit: 1 });
  if (!page.totalItems) throw new Error(`${NOTHING_TO_DO} ${ONLY_FOR[path]}`);
  const body = { filter: within(filter, only), ...more };
  // A search stops counting early, and also finds what the user may not change.
  const { selectedCount: expectedCount, matches } = await post<ChangePreview>(`process-instances/${path}/dry-run`, {
    ...body,
    ...((path === 'migration' || path === 'modification') && { simulate: false }),
  });
  if (!expectedCount) throw new Error(NOTHING_TO_DO);
  const number = counted(expectedCount, 'instance');
  async function begin(form: HTMLFormElement) {
    follow(
      await post<CreatedBatchOperation>(`process-instances/${path}`, { ...body, ...reasonIn(form), expectedCount }),
      taken,
    );
    onBegun();
  }
  show(
    <Dialog
      title={title}
      confirm={`${title.split(' ')[0]} ${number}`}
      done={may(READ_BATCH) ? '' : 'Batch operation started'}
      danger={danger}
      onConfirm={begin}
    >
      <p>
        <strong>{number}</strong> {text}
      </p>
      <FilterReading filter={filter} />
      <Matches matches={matches} total={expectedCount} />
      {path === 'cancellation' && <ReasonField />}
    </Dialog>,
  );
}

/** Counts instances, and counts again when incidents change. */
const useFound = (batchKey: string, filter: Filter | undefined) =>
  useLive(
    async () => (filter ? unlessForbidden(search('process-instances', { filter, limit: 1 }), null) : null),
    [batchKey],
    { concerns: about('incidents') },
  ).data?.page;

export const SKIPPED = 'they are in instances that you may not read and update, such as called instances.';

/** What a finished retry has not achieved. */
function RetryOutcome({ batch, selected }: { batch: BatchOperation; selected: Filter | undefined }) {
  const { batchOperationKey: key, state } = batch;
  const again = useLive(() => unlessForbidden(countCameBack(batch), null), [key], {
    concerns: about('incidents'),
  }).data;
  // An instance shows that one it has called has an incident, even if the user cannot read that one.
  const left = useFound(key, selected);
  if (batch.operationsFailedCount || again?.totalItems)
    return (
      <span class="wrong">
        {batch.operationsFailedCount > 0 &&
          `${counted(batch.operationsFailedCount, 'retry', 'retries')} could not start. The operation’s items show why. `}
        {again && again.totalItems > 0 && (
          <>
            The retry failed: incidents came back in {again.hasMoreTotalItems && 'more than '}
            <a href={to('instances', { batch: key, incident: 'yes' })}>{counted(again.totalItems, 'instance')}</a>.
          </>
        )}
      </span>
    );
  if (state !== 'COMPLETED') return null;
  if (!batch.operationsTotalCount)
    return <span class="wrong">No incident was retried. Either they were resolved in the meantime, or {SKIPPED}</span>;
  if (!again || !left?.totalItems) return null;
  return (
    <span class="wrong">
      Incidents remain in {left.hasMoreTotalItems && 'more than '}
      {counted(left.totalItems, 'instance')}. Either they are new, or {SKIPPED}
    </span>
  );
}

export function Progress() {
  const { key, filter } = useStore(begun) ?? {};
  const { data: batch } = useLive(
    async (signal) => (key ? unlessForbidden(get<BatchOperation>(`batch-operations/${key}`, signal), null) : null),
    [key],
    { concerns: about('batch-operations'), everyMs: 500 },
  );
  if (!batch) return null;
  return (
    <div class="batch card" role="status">
      <BatchLine batch={batch} />
      {batch.batchOperationType === 'RESOLVE_INCIDENT' && batch.endDate && (
        <RetryOutcome key={batch.batchOperationKey} batch={batch} selected={filter} />
      )}
      {batch.errors?.map((error, at) => (
        <p key={at} class="problem user-text">
          {error.message}
        </p>
      ))}
      <a class="button plain" href={to('operations')}>
        Operations
      </a>
      <Button kind="plain" onClick={() => begun.set(null)}>
        Dismiss
      </Button>
    </div>
  );
}
