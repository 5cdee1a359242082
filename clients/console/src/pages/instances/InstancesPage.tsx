// Lists of instances. The address holds the filters; the rows wait for nothing but their own search.
import './instances.css';
import { useMemo, useState } from 'preact/hooks';
import { about } from '../../api/changes';
import { search, searchAll } from '../../api/client';
import type { ProcessInstance, SortOrder } from '../../api/types';
import { type Address, changed, useAddress } from '../../app/address';
import { mayOpen } from '../../app/entrance';
import { useLive } from '../../app/live';
import { READ_PROCESS } from '../../app/needs';
import { zone } from '../../app/preferences';
import { useStore } from '../../app/store';
import { may } from '../../app/user';
import { MaskedNote } from '../../search/MaskedNote';
import { understood } from '../../search/query';
import { Button } from '../../ui/Button';
import { show } from '../../ui/Dialog';
import { Empty, Loading } from '../../ui/Empty';
import { PageHead } from '../../ui/Page';
import { MOST_ROWS, SaveButton, type Source } from '../../ui/SaveButton';
import { offset, PAGE, Pager, sortOf } from '../../ui/Table';
import { Repairs } from '../incidents/Repairs';
import { Progress } from './batch';
import { ColumnChoice } from './ColumnChoice';
import { columnsOf, lossWarning, readValues, type Saved, savedColumns } from './columns';
import { readDefinitions } from './definitions';
import { type Filter, filtering, instanceFilter, isOfRunning } from './filters';
import { InstanceFilters } from './InstanceFilters';
import { InstanceTable, NEWEST_FIRST } from './InstanceTable';
import { ListDiagram } from './ListDiagram';
import { isSelected, NONE, type Selection, toggled } from './selection';
import { SelectionBar, totalOf } from './SelectionBar';

const ENTITY = 'process-instances';

/** What runs has no duration yet, and has lasted the longer the earlier it began. */
function orderOf(address: Address, filter: Filter): SortOrder[] {
  return sortOf(address, NEWEST_FIRST).flatMap((sort) => {
    if (sort.field !== 'duration') return [sort];
    const byStart: SortOrder = { field: 'startDate', order: sort.order === 'DESC' ? 'ASC' : 'DESC' };
    return isOfRunning(filter) ? [byStart] : [sort, byStart];
  });
}

async function toSave(address: Address, filter: Filter): Promise<Source<Saved>> {
  const [columns, query] = [columnsOf(address.query), { filter, sort: orderOf(address, filter) }];
  if (!columns.length) return query;
  const rows = await searchAll<ProcessInstance>(ENTITY, query, MOST_ROWS);
  const values = await readValues(
    rows.map((one) => one.processInstanceKey),
    columns,
    true,
  );
  return rows.map((one) => ({ ...one, values: values.get(one.processInstanceKey) }));
}

export default function InstancesPage() {
  const address = useAddress();
  const { query } = address;
  const list = String(filtering(query));
  const timeZone = useStore(zone);
  const { value: filter, fault } = useMemo(() => understood(() => instanceFilter(query)), [list, timeZone]);
  const { data: found, error } = useLive(
    async (signal) => {
      if (!filter) return undefined;
      // A relative period moves with each read. A batch operation gets the times of the rows that the user sees.
      const used = instanceFilter(query);
      const sort = orderOf(address, used);
      return {
        ...(await search<ProcessInstance>(ENTITY, { filter: used, sort, limit: PAGE, from: offset(address), signal })),
        used,
      };
    },
    [filter, query.get('sort'), query.get('page')],
    {
      concerns: about(
        ENTITY,
        'incidents',
        'element-instances',
        ...(query.has('variable') || query.has('value') ? ['variables'] : []),
      ),
    },
  );
  const { data: definitions } = useLive(readDefinitions, [], {
    concerns: about('process-definitions'),
    everyMs: 10_000,
  });
  const versions = (definitions ?? []).filter(
    (one) =>
      one.processDefinitionId === filter?.processDefinitionId &&
      one.version === (filter.processDefinitionVersion ?? one.version) &&
      one.tenantId === (filter.tenantId ?? one.tenantId),
  );

  // What was chosen belongs to the list that was shown.
  const [choice, setChoice] = useState<{ of?: Filter; selection: Selection }>({ selection: NONE });
  const selection = choice.of === filter ? choice.selection : NONE;
  const select = (selection: Selection) => setChoice({ of: filter, selection });
  const keys = found?.items.map((one) => one.processInstanceKey) ?? [];

  return (
    <>
      <PageHead
        title="Instances"
        total={found && totalOf(found.page)}
        actions={
          <>
            <Button kind="plain" onClick={() => show(<ColumnChoice keys={keys} />)}>
              Columns
            </Button>
            <SaveButton
              entity={ENTITY}
              source={() => toSave(address, found!.used)}
              columns={savedColumns(columnsOf(query))}
              warning={() => lossWarning(found!.used)}
              disabled={!keys.length}
            />
          </>
        }
      />
      <InstanceFilters definitions={definitions ?? []} rows={found?.items} fault={fault} />
      <MaskedNote variables={filter?.variables} />
      {filter && versions.length > 0 && (
        <ListDiagram versions={versions} filter={filter} isAfterRows={Boolean(found)} />
      )}
      <Progress />
      <Repairs />
      {filter && found && (selection.isAll ? found.page.totalItems : selection.keys.size) > 0 && (
        <SelectionBar
          list={found.used}
          processId={query.get('process') || undefined}
          selection={selection}
          page={found.page}
          onChange={select}
        />
      )}
      {!found ? (
        !fault && !error && <Loading />
      ) : keys.length ? (
        <section>
          <InstanceTable
            list={found.used}
            items={found.items}
            isChosen={(key) => isSelected(selection, key)}
            onChoose={(some, isOn) => select(toggled(selection, some, isOn))}
          />
          <Pager page={found.page} />
        </section>
      ) : (
        <None
          address={address}
          total={found.page.totalItems}
          isAnyDeployed={definitions?.length !== 0 || !may(READ_PROCESS, '*')}
        />
      )}
    </>
  );
}

function None({ address, total, isAnyDeployed }: { address: Address; total: number; isAnyDeployed: boolean }) {
  if (total)
    return <Empty title="No results on this page" action={<a href={changed(address, { page: null })}>First page</a>} />;
  if (!isAnyDeployed)
    return (
      <Empty title="Nothing is deployed yet" action={<a href="#/processes">Deploy a model</a>}>
        Deploy a model, then start an instance of it.
      </Empty>
    );
  const action = address.query.has('state') ? (
    <a href={changed(address, { state: null, incident: null })}>Search all states</a>
  ) : String(filtering(address.query)) ? (
    <a href="#/instances">Show all instances</a>
  ) : (
    mayOpen('processes') && <a href="#/processes">Start an instance</a>
  );
  return (
    <Empty title="No instance matches" action={action}>
      Finished instances are kept for the configured retention period.
    </Empty>
  );
}
