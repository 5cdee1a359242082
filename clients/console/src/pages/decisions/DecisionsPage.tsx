// Decisions that were made, the newest first, and those that are deployed.
import { about } from '../../api/changes';
import { search, searchAll } from '../../api/client';
import type { DecisionDefinition, DecisionInstance } from '../../api/types';
import { type Address, to, useAddress } from '../../app/address';
import { useLive } from '../../app/live';
import { READ_DECISION } from '../../app/needs';
import { zone } from '../../app/preferences';
import { may } from '../../app/user';
import { Choice } from '../../search/Choice';
import { FilterBar, switchesOf } from '../../search/FilterBar';
import { type DateField, periodFilter } from '../../search/period';
import { choiceIn, keyIn, understood, valueIn } from '../../search/query';
import type { Columns } from '../../ui/csv';
import { EarlierRules } from '../../ui/EarlierRules';
import { Empty, Loading } from '../../ui/Empty';
import { OfTenant } from '../../ui/Exact';
import { count } from '../../ui/format';
import { PageHead } from '../../ui/Page';
import { PageLink } from '../../ui/PageLink';
import { SaveButton } from '../../ui/SaveButton';
import { State } from '../../ui/State';
import { offset, PAGE, Pager, SortHead, sortOf, Table } from '../../ui/Table';
import { Tabs } from '../../ui/Tabs';
import { Time } from '../../ui/Time';
import { SavedViews } from '../../views/SavedViews';
import { instanceOf, linkTo, nameOf } from './evaluations';
import './decisions.css';

const NEWEST = '-evaluationDate';
const NOTHING_DEPLOYED = 'Deploy a DMN file, and call it from a business rule task.';

const COLUMNS: Columns<DecisionInstance> = [
  ['Key', (one) => one.decisionEvaluationInstanceKey],
  ['Decision', (one) => one.decisionDefinitionId],
  ['Name', (one) => one.decisionDefinitionName],
  ['Version', (one) => one.decisionDefinitionVersion],
  ['State', (one) => one.state],
  ['Result', (one) => one.result],
  ['Failure', (one) => one.evaluationFailure],
  ['Instance', (one) => one.processInstanceKey],
  ['Time', (one) => one.evaluationDate],
];

const DATES: DateField[] = [{ field: 'evaluationDate', label: 'Evaluated' }];

/** At this moment. Throws if the address has a value that is not understood. */
const searchOf = (address: Address) => ({
  filter: {
    decisionDefinitionId: valueIn(address.query, 'decision'),
    state: choiceIn(address.query, 'failed', ['yes', 'true']) && 'FAILED',
    processInstanceKey: keyIn(address.query, 'instance'),
    ...periodFilter(address.query, DATES),
  },
  sort: sortOf(address, NEWEST),
});

export default function DecisionsPage() {
  const address = useAddress();
  const { data: deployed } = useLive(
    (signal) =>
      searchAll<DecisionDefinition>(
        'decision-definitions',
        { filter: { isLatestVersion: true }, sort: [{ field: 'name' }], signal },
        5000,
      ),
    [],
    { concerns: about('decision-definitions') },
  );
  return address.query.get('show') === 'deployed' ? (
    <Deployed deployed={deployed} />
  ) : (
    <Evaluations address={address} deployed={deployed} />
  );
}

const Views = ({ isDeployed }: { isDeployed: boolean }) => (
  <Tabs
    label="Decision views"
    tabs={[
      { label: 'Evaluations', href: to('decisions'), current: !isDeployed },
      { label: 'Deployed', href: to('decisions', { show: 'deployed' }), current: isDeployed },
    ]}
  />
);

function Evaluations({ address, deployed }: { address: Address; deployed?: DecisionDefinition[] }) {
  const { query } = address;
  const { fault } = understood(() => [choiceIn(query, 'show', ['deployed']), searchOf(address)]);
  const { data: found } = useLive(
    async (signal) =>
      fault
        ? null
        : search<DecisionInstance>('decision-instances', {
            ...searchOf(address),
            limit: PAGE,
            from: offset(address),
            signal,
          }),
    [String(query), zone.get()],
    { concerns: about('decision-instances'), keep: true },
  );
  const names = new Map(
    deployed?.map((one) => [one.decisionDefinitionId, one.name?.trim() || one.decisionDefinitionId]),
  );
  return (
    <>
      <PageHead
        title="Decisions"
        total={found && `${count(found.page.totalItems)}${found.page.hasMoreTotalItems ? '+' : ''}`}
        actions={
          <SaveButton
            entity="decision-instances"
            source={() => searchOf(address)}
            columns={COLUMNS}
            disabled={!found?.items.length}
          />
        }
      />
      <Views isDeployed={false} />
      <FilterBar
        views={<SavedViews />}
        switches={{ label: 'Outcome', all: switchesOf(query, 'failed', { '': 'All', yes: 'Failed' }) }}
        fields={{ instance: 'Instance key' }}
        period={{ dates: DATES }}
        fault={fault}
      >
        <Choice name="decision" label="Decision" options={[['', 'All decisions'], ...names]} />
      </FilterBar>
      {!found ? (
        !fault && <Loading />
      ) : found.items.length ? (
        <Table label="Evaluations">
          <thead>
            <tr>
              <SortHead field="decisionDefinitionName" standard={NEWEST}>
                Decision
              </SortHead>
              <th>Result</th>
              <th class="wide-only">Process instance</th>
              <SortHead field="evaluationDate" standard={NEWEST}>
                Time
              </SortHead>
            </tr>
          </thead>
          <tbody>
            {found.items.map((one) => (
              <Row key={one.decisionEvaluationInstanceKey} one={one} />
            ))}
          </tbody>
        </Table>
      ) : (
        <Empty title="No decisions">
          {deployed?.length === 0 && may(READ_DECISION, '*') ? NOTHING_DEPLOYED : 'No evaluations match these filters.'}
        </Empty>
      )}
      {found && <Pager page={found.page} />}
    </>
  );
}

function Row({ one }: { one: DecisionInstance }) {
  const instance = instanceOf(one);
  return (
    <tr>
      <td class="main">
        <a href={linkTo(one)}>{nameOf(one)}</a> <span class="quiet">v{one.decisionDefinitionVersion}</span>
        <OfTenant id={one.tenantId} />
      </td>
      <td>
        {one.state === 'FAILED' ? (
          <State state="FAILED" />
        ) : (
          <div class="mono decision-short">{one.result?.slice(0, 200)}</div>
        )}
      </td>
      <td class="mono wide-only">
        {instance ? <PageLink href={to(['instance', instance])}>{instance}</PageLink> : <span class="quiet">none</span>}
      </td>
      <td>
        <Time iso={one.evaluationDate} />
      </td>
    </tr>
  );
}

const Deployed = ({ deployed }: { deployed?: DecisionDefinition[] }) => (
  <>
    <PageHead title="Decisions" total={deployed && count(deployed.length)} />
    <Views isDeployed />
    {!deployed ? (
      <Loading />
    ) : deployed.length ? (
      <Table label="Deployed decisions">
        <thead>
          <tr>
            <th>Decision</th>
            <th>Version</th>
            <th>Part of</th>
          </tr>
        </thead>
        <tbody>
          {deployed.map((one) => (
            <tr key={one.decisionDefinitionKey}>
              <td class="main">
                <a href={to(['decision-definition', one.decisionDefinitionKey])}>
                  {one.name?.trim() || one.decisionDefinitionId}
                </a>
                <div class="quiet mono user-text">
                  {one.decisionDefinitionId}
                  {one.tenantId === '<default>' ? '' : ` of ${one.tenantId}`}
                </div>
              </td>
              <td>
                {one.version}
                <EarlierRules rules={one.rules} />
              </td>
              <td class="quiet">{one.decisionRequirementsName || one.decisionRequirementsId}</td>
            </tr>
          ))}
        </tbody>
      </Table>
    ) : may(READ_DECISION, '*') ? (
      <Empty title="No decision is deployed">{NOTHING_DEPLOYED}</Empty>
    ) : (
      <Empty title="You do not have permission to view any decision" />
    )}
  </>
);
