// The batch operations that this tab has started for incidents, with their progress and outcome.
import './incidents.css';
import { about } from '../../api/changes';
import { get, post, search, unlessForbidden } from '../../api/client';
import type {
  BatchOperation,
  BatchOperationItem,
  CreatedBatchOperation,
  Incident,
  IncidentGroup,
  IncidentSummary,
} from '../../api/types';
import { to } from '../../app/address';
import { useLive } from '../../app/live';
import { READ_BATCH } from '../../app/needs';
import { notify } from '../../app/notice';
import { store, useStore } from '../../app/store';
import { may } from '../../app/user';
import { BatchLine } from '../../ui/BatchLine';
import { Button } from '../../ui/Button';
import { counted } from '../../ui/format';
import { elementOf, type Filter, linesOf, processOf } from './groups';

const MOST_SHOWN = 3;
const MOST_CHECKED = 1000;

/** Names the incidents that a repair is for. */
export interface Topic {
  title: string;
  place?: string;
}

/** The incidents that a dialog is about. */
export interface Target {
  topic: Topic;
  /** Matches no incident that is raised later. */
  filter: Filter;
  incidents: IncidentSummary;
}

interface Repair {
  key: string;
  topic: Topic;
  retries: boolean;
}

const repairs = store<Repair[]>([]);

export async function startRepair(path: string, body: object, topic: Topic, retries: boolean) {
  const { batchOperationKey: key } = await post<CreatedBatchOperation>(`incidents/${path}`, body);
  if (may(READ_BATCH)) repairs.set([...repairs.get(), { key, topic, retries }].slice(-MOST_SHOWN));
  else notify('Batch operation started');
}

export const topicOf = (group: IncidentGroup): Topic => ({
  title: linesOf(group).title,
  place: `at ${elementOf(group)} in ${processOf(group)}`,
});

export const Subject = ({ topic }: { topic: Topic }) => (
  <p class="user-text incident-subject">
    {topic.title} <span class="quiet">{topic.place}</span>
  </p>
);

export function Repairs() {
  return (
    <>
      {useStore(repairs).map((one) => (
        <Progress key={one.key} repair={one} />
      ))}
    </>
  );
}

/** Counts the instances of a batch that have an incident which is newer than the batch. */
async function countWithNewIncidents({ batchOperationKey, startDate }: BatchOperation, signal: AbortSignal) {
  const filter = { state: 'ACTIVE', creationTime: { $gte: startDate } };
  const raised = (await search<Incident>('incidents', { filter, limit: MOST_CHECKED, signal })).items;
  if (!raised.length) return null;
  const { items } = await search<BatchOperationItem>('batch-operation-items', {
    filter: { batchOperationKey, processInstanceKey: { $in: raised.map((one) => one.processInstanceKey) } },
    limit: MOST_CHECKED,
    signal,
  });
  const instances = new Set(items.map((one) => one.processInstanceKey)).size;
  const isMore = raised.length === MOST_CHECKED;
  return instances || isMore ? { instances, isMore } : null;
}

async function readProgress({ key, retries }: Repair, signal: AbortSignal) {
  const batch = await get<BatchOperation>(`batch-operations/${key}`, signal);
  const failed = { filter: { batchOperationKey: key, state: 'FAILED' }, limit: 1, signal };
  return {
    batch,
    failure: batch.operationsFailedCount
      ? (await search<BatchOperationItem>('batch-operation-items', failed)).items[0]
      : null,
    again: retries && batch.endDate ? await countWithNewIncidents(batch, signal) : null,
  };
}

function Progress({ repair }: { repair: Repair }) {
  const { data } = useLive((signal) => unlessForbidden(readProgress(repair, signal), null), [repair], {
    concerns: about('batch-operations', 'incidents'),
    everyMs: 500,
  });
  if (!data) return null;
  const { batch, failure, again } = data;
  return (
    <div class="batch card incident-repair" role="status">
      <BatchLine batch={batch} />
      <Subject topic={repair.topic} />
      <a class="button plain" href={to('operations')}>
        Operations
      </a>
      <Button kind="plain" onClick={() => repairs.set(repairs.get().filter((one) => one !== repair))}>
        Dismiss
      </Button>
      {failure && <p class="wrong user-text">The first failure: {failure.errorMessage}</p>}
      {again?.instances === 0 && (
        <p class="wrong">Too many incidents are new to check whether the retry caused any. See the groups.</p>
      )}
      {again && again.instances > 0 && (
        <p class="wrong">
          After the retry, new incidents were raised in {again.isMore && 'at least '}
          {counted(again.instances, 'instance')}.
        </p>
      )}
    </div>
  );
}
