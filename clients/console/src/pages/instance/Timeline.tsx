// What happened in an instance, in order: a bar for each step, how long it took, and what went wrong.
import { useState } from 'preact/hooks';
import { about } from '../../api/changes';
import { searchAll, unlessMissing } from '../../api/client';
import type { BatchOperationItem, ElementInstance, Incident, Job } from '../../api/types';
import { changed, to, useAddress } from '../../app/address';
import { useLive, useNow } from '../../app/live';
import { Loading } from '../../ui/Empty';
import { counted, lasted, span, when, words } from '../../ui/format';
import { Time } from '../../ui/Time';
import { labelOf, readItems } from './lineage';
import { ShowMore } from './ShowMore';
import { concernsInstance, durationOf, findElements, type Standing } from './standing';

const FIRST = 200;
const MORE = 1000;

/** What commands for many instances have done to this one. */
const OPERATIONS: Record<string, string> = {
  MIGRATE_PROCESS_INSTANCE: 'Migrated',
  MODIFY_PROCESS_INSTANCE: 'Modified',
  CANCEL_PROCESS_INSTANCE: 'Canceled',
  RESOLVE_INCIDENT: 'Incident retried',
  SUSPEND_PROCESS_INSTANCE: 'Suspended',
  RESUME_PROCESS_INSTANCE: 'Resumed',
  UPDATE_JOB: 'Job updated',
  RESCHEDULE_TIMER: 'Timer rescheduled',
  TRIGGER_TIMER: 'Timer fired manually',
};

async function read(standing: Standing, limit: number, signal: AbortSignal) {
  const { instance, model, past } = standing;
  const { processInstanceKey } = instance;
  const filter = { processInstanceKey };
  const { items: steps, total, isMore } = await findElements(standing, {}, limit, signal);
  const $in = [processInstanceKey, ...steps.map((one) => one.elementInstanceKey)];
  const theirs = { filter: { ...filter, elementInstanceKey: { $in } }, signal };
  const done = { filter: { ...filter, state: { $in: ['COMPLETED', 'FAILED'] } }, signal };
  const [jobs, incidents, operations, items] = await Promise.all([
    searchAll<Job>('jobs', theirs, 5 * limit),
    past?.incidents ?? searchAll<Incident>('incidents', theirs, 5 * limit),
    unlessMissing(searchAll<BatchOperationItem>('batch-operation-items', done, MORE), []),
    readItems(steps, model, signal),
  ]);
  // The history has only the latest state of a job, which was that of a step only if its element had ended.
  const isKnown = ({ elementInstanceKey }: Job) => !past || past.elements.get(elementInstanceKey)?.endDate;
  const isDone = ({ processedDate }: BatchOperationItem) =>
    !past || Date.parse(processedDate ?? '') <= Date.parse(past.time ?? '');
  return {
    steps: steps.filter((one) => one.type !== 'PROCESS'),
    left: total - steps.length,
    isMore,
    jobs: Map.groupBy(jobs.filter(isKnown), (one) => one.elementInstanceKey),
    incidents: Map.groupBy(incidents, (one) => one.elementInstanceKey),
    operations: operations.filter(isDone),
    items,
  };
}

export function Timeline({ standing }: { standing: Standing }) {
  const { instance, past } = standing;
  const address = useAddress();
  const presentMs = useNow();
  const nowMs = past?.time ? Date.parse(past.time) : presentMs;
  const [limit, setLimit] = useState(FIRST);
  const own = concernsInstance(instance.processInstanceKey, standing);
  const { data } = useLive((signal) => read(standing, limit, signal), [limit, past?.history, past?.index], {
    keep: true,
    concerns: (change) => own(change) || about('batch-operations')(change),
  });
  if (!data) return <Loading />;

  // A history that was built from the state may not know when an instance began.
  const startMs = Date.parse(instance.startDate ?? data.steps.find((one) => one.startDate)?.startDate ?? '') || nowMs;
  const wholeMs = Math.max(1, (instance.endDate ? Date.parse(instance.endDate) : nowMs) - startMs);
  const share = (ms: number) => Math.min(0.995, Math.max(0, (ms - startMs) / wholeMs));
  const percent = (part: number) => `${(part * 100).toFixed(2)}%`;

  const operation = (item: BatchOperationItem) => {
    const { batchOperationKey, operationType: type, processedDate } = item;
    const hasFailed = item.state === 'FAILED';
    const atMs = Date.parse(processedDate ?? '');
    const row = (
      <li key={`${batchOperationKey} ${item.itemKey}`}>
        <div class="step">
          <a href={to('operations', { key: batchOperationKey })}>
            <strong>{hasFailed ? `Failed: ${words(type)}` : (OPERATIONS[type] ?? words(type))}</strong>
          </a>
          <span class="number quiet">
            <Time iso={processedDate} />
          </span>
          <span class="step-track">
            <span class={`step-bar moment ${hasFailed ? 'stopped' : ''}`} style={{ left: percent(share(atMs)) }} />
          </span>
        </div>
        <Notes notes={item.errorMessage ? [item.errorMessage] : []} />
      </li>
    );
    return { atMs, row };
  };

  const step = (one: ElementInstance) => {
    const { elementInstanceKey: key, state } = one;
    const atMs = Date.parse(one.startDate ?? '') || startMs;
    const [from, until] = [share(atMs), share(one.endDate ? Date.parse(one.endDate) : nowMs)];
    const kind = one.hasIncident
      ? 'stopped'
      : state === 'ACTIVE'
        ? 'running'
        : state === 'TERMINATED'
          ? 'canceled'
          : '';
    const row = (
      <li key={key}>
        <div class="step">
          <a href={changed(address, { element: key })}>
            {labelOf(one)} <span class="instance-item">{data.items.get(key)}</span>
          </a>
          <span class="number quiet" title={when(one.startDate)}>
            {durationOf(one, past, nowMs)}
          </span>
          <span class="step-track">
            <span class={`step-bar ${kind}`} style={{ left: percent(from), width: percent(until - from) }} />
          </span>
        </div>
        <Notes notes={notesOf(data.jobs.get(key) ?? [], data.incidents.get(key) ?? [])} />
      </li>
    );
    return { atMs, row };
  };

  // An operation comes before the steps that it has begun, which have its time.
  const rows = [...data.operations.map(operation), ...data.steps.map(step)].sort((a, b) => a.atMs - b.atMs);
  return (
    <div class="timeline">
      <div class="timeline-scale quiet" aria-hidden="true">
        <span>{when(instance.startDate)}</span>
        <span class="wide-only">{span(wholeMs / 2)}</span>
        <span>{span(wholeMs)}</span>
      </div>
      <ol>{rows.map(({ row }) => row)}</ol>
      {(data.left > 0 || data.isMore) && (
        <ShowMore limit={limit} step={MORE} left={data.left} isMore={data.isMore} onLimit={setLimit} />
      )}
    </div>
  );
}

const Notes = ({ notes }: { notes: string[] }) =>
  notes.length ? (
    <ul class="step-notes user-text">
      {notes.map((note, at) => (
        <li key={at} class="instance-clamped">
          {note}
        </li>
      ))}
    </ul>
  ) : null;

function notesOf(jobs: Job[], incidents: Incident[]) {
  const notes: string[] = [];
  for (const { type, worker, state, errorMessage, errorCode, retries, creationTime, endTime } of jobs) {
    const took = endTime && creationTime ? `, ${lasted(creationTime, endTime)} from creation to end` : '';
    const left = state === 'COMPLETED' ? '' : ` (${counted(retries, 'retry', 'retries')} left)`;
    if (worker) notes.push(`Job “${type}” by worker “${worker}”${took}`);
    if (errorCode) notes.push(`Ended with the error “${errorCode}”${errorMessage ? `: ${errorMessage}` : ''}`);
    else if (errorMessage) notes.push(`Last failure: ${errorMessage}${left}`);
  }
  for (const { creationTime, state, errorMessage } of incidents) {
    const message = jobs.some((job) => job.errorMessage === errorMessage) ? '' : `: ${errorMessage}`;
    notes.push(`Incident at ${when(creationTime)}${state === 'RESOLVED' ? ', resolved' : ''}${message}`);
  }
  return notes;
}
