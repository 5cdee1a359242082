// Commands for many instances: what ran, how far it is, what went wrong.
import './operations.css';
import { about } from '../../api/changes';
import { post, type Search, search } from '../../api/client';
import type { BatchOperation, BatchOperationItem } from '../../api/types';
import { to, useAddress } from '../../app/address';
import { useCommand } from '../../app/command';
import { useLive } from '../../app/live';
import { UPDATE_BATCH } from '../../app/needs';
import { lacks } from '../../app/user';
import { FilterBar } from '../../search/FilterBar';
import { keyIn, understood } from '../../search/query';
import { BatchLine } from '../../ui/BatchLine';
import { Button } from '../../ui/Button';
import { KeyText } from '../../ui/Copy';
import type { Columns } from '../../ui/csv';
import { Dialog, show } from '../../ui/Dialog';
import { Empty, Loading } from '../../ui/Empty';
import { count } from '../../ui/format';
import { PageHead } from '../../ui/Page';
import { SaveButton } from '../../ui/SaveButton';
import { offset, PAGE, Pager } from '../../ui/Table';
import { Time } from '../../ui/Time';
import { RestartLine, useRestartRuns } from './restarts';

const COLUMNS: Columns<BatchOperation> = [
  ['Key', (one) => one.batchOperationKey],
  ['Operation', (one) => one.batchOperationType],
  ['State', (one) => one.state],
  ['Started', (one) => one.startDate],
  ['Ended', (one) => one.endDate],
  ['By', (one) => one.actorId],
  ['Items', (one) => one.operationsTotalCount],
  ['Done', (one) => one.operationsCompletedCount],
  ['Failed', (one) => one.operationsFailedCount],
  ['Description', (one) => one.description],
];
const ITEM_COLUMNS: Columns<BatchOperationItem> = [
  ['Item', (one) => one.itemKey],
  ['Instance', (one) => one.processInstanceKey],
  ['State', (one) => one.state],
  ['Time', (one) => one.processedDate],
  ['Error', (one) => one.errorMessage],
];

const LIVE = { everyMs: 1500, concerns: about('batch-operations'), keep: true };

export default function OperationsPage() {
  const address = useAddress();
  const { value: key, fault } = understood(() => keyIn(address.query, 'key'));
  const from = offset(address);
  const query: Search = {
    filter: key ? { batchOperationKey: key } : {},
    sort: [{ field: 'startDate', order: 'DESC' }],
  };
  const { data, error, isStale } = useLive(
    async (signal) =>
      fault ? null : search<BatchOperation>('batch-operations', { ...query, limit: PAGE, from, signal }),
    [key, from, fault],
    LIVE,
  );
  const restarts = useRestartRuns(!key && !from && !fault);
  const rows = [
    ...(data?.items ?? []).map((one) => ({
      time: one.startDate ?? '',
      row: <Operation key={one.batchOperationKey} batch={one} isAlone={!!key && !isStale} />,
    })),
    ...restarts.map((run) => ({ time: run.from, row: <RestartLine key={run.key} run={run} /> })),
  ].sort((a, b) => b.time.localeCompare(a.time));
  return (
    <>
      <PageHead
        title="Operations"
        actions={
          <SaveButton entity="batch-operations" source={() => query} columns={COLUMNS} disabled={!data?.items.length} />
        }
      />
      {(key || fault) && <FilterBar chips={{ key: 'Operation' }} fault={fault} />}
      {data === undefined && !error && <Loading />}
      {data &&
        !rows.length &&
        (key ? (
          <Empty title="Operation not found">It may have been removed from the history.</Empty>
        ) : (
          <Empty title="No operations yet" action={<a href="#/instances">Show instances</a>}>
            Select instances in a list to retry, cancel or migrate many at once.
          </Empty>
        ))}
      {rows.length > 0 && <ul class="plain-list">{rows.map(({ row }) => row)}</ul>}
      {data && <Pager page={data.page} />}
    </>
  );
}

function Operation({ batch, isAlone }: { batch: BatchOperation; isAlone: boolean }) {
  const { batchOperationKey: key, state, operationsFailedCount: failed, isErasure } = batch;
  const { run, busy } = useCommand();
  const isRunning = state === 'ACTIVE' || state === 'CREATED';
  const tell = (what: string) => post(`batch-operations/${key}/${what}`);
  const askToStop = () =>
    show(
      <Dialog
        title="Stop this operation"
        confirm="Stop operation"
        danger
        done="Stopped"
        onConfirm={() => tell('cancellation')}
      >
        <p>
          Changes already made are kept, and the remaining instances are not changed. A stopped operation cannot be
          resumed.
        </p>
      </Dialog>,
    );
  return (
    <li class="card batch">
      <BatchLine batch={batch} />
      <div class="batch-facts">
        <span class="quiet">
          <Time iso={batch.startDate} />
          {batch.actorId ? ` by ${batch.actorId}` : ''}
        </span>
        <KeyText value={key} />
        {failed > 0 && !isAlone && (
          <a class="button plain" href={to('operations', { key })}>
            Failed items
          </a>
        )}
        <a class="button plain" href={to('instances', { batch: key })}>
          View instances
        </a>
        <SaveButton
          entity="batch-operation-items"
          source={() => ({ filter: { batchOperationKey: key } })}
          columns={ITEM_COLUMNS}
          disabled={!batch.operationsTotalCount}
          label="Save items as CSV"
        />
        {isRunning && (
          <Button disabled={lacks(UPDATE_BATCH)} busy={busy} onClick={() => run('Paused', () => tell('suspension'))}>
            Pause
          </Button>
        )}
        {state === 'SUSPENDED' && (
          <Button disabled={lacks(UPDATE_BATCH)} busy={busy} onClick={() => run('Resumed', () => tell('resumption'))}>
            Resume
          </Button>
        )}
        {(isRunning || state === 'SUSPENDED') && !isErasure && (
          <Button kind="danger" disabled={lacks(UPDATE_BATCH)} onClick={askToStop}>
            Stop
          </Button>
        )}
      </div>
      {batch.description && <p class="user-text operation-more">{batch.description}</p>}
      {batch.errors?.map(({ message }, at) => (
        <p key={at} class="problem user-text operation-more">
          {message}
        </p>
      ))}
      {failed > 0 && isAlone && <Failures batchKey={key} total={failed} />}
    </li>
  );
}

function Failures({ batchKey, total }: { batchKey: string; total: number }) {
  const filter = { batchOperationKey: batchKey, state: 'FAILED' };
  const { data } = useLive(
    (signal) => search<BatchOperationItem>('batch-operation-items', { filter, limit: PAGE, signal }),
    [batchKey],
    LIVE,
  );
  return (
    <section class="operation-more">
      <h2>Failed items</h2>
      <ul class="operation-failures">
        {data?.items.map((item) => (
          <li key={item.itemKey}>
            {item.processInstanceKey ? (
              <a class="mono" href={to(['instance', item.processInstanceKey])}>
                {item.processInstanceKey}
              </a>
            ) : (
              <span>Start timer</span>
            )}
            <span class="user-text">{item.errorMessage}</span>
          </li>
        ))}
      </ul>
      {total > PAGE && (
        <p class="hint">
          Showing the first {PAGE} of {count(total)}. “Save items as CSV” includes all of them.
        </p>
      )}
    </section>
  );
}
