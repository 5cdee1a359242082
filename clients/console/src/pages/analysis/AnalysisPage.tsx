// Where the time goes: `#/analysis?process=order&version=2&period=30d`, or `view=versions` for two side by side.
import './analysis.css';
import type { ProcessDefinition } from '../../api/types';
import { changed, useAddress } from '../../app/address';
import { READ_PROCESS } from '../../app/needs';
import { zone } from '../../app/preferences';
import { useTitle } from '../../app/title';
import { may } from '../../app/user';
import { FilterBar } from '../../search/FilterBar';
import { EXAMPLES, variableFilter } from '../../search/grammar';
import { MaskedNote } from '../../search/MaskedNote';
import { adding, choiceIn, understood, valueIn } from '../../search/query';
import { Empty, Loading } from '../../ui/Empty';
import { PageHead, Section } from '../../ui/Page';
import { Tabs } from '../../ui/Tabs';
import { SavedViews } from '../../views/SavedViews';
import { nameOf } from '../instances/definitions';
import { Comparison } from './Comparison';
import { CoverageNote } from './CoverageNote';

import { OverTime } from './OverTime';
import { DATES, periodOf, STANDARD_PERIOD } from './period';
import { ProcessFigures } from './ProcessFigures';
import { useDefinitions, useThroughput, variablesOf } from './statistics';

const VARIABLE = {
  label: 'Filter by variable',
  placeholder: 'Filter, such as amount>1000',
  title: EXAMPLES,
  read(term: string) {
    variableFilter(term);
    return { variable: adding('variable', term) };
  },
};

/** Throws if the address has a value that is not understood. The period has a message of its own. */
function check(query: URLSearchParams) {
  for (const name of ['process', 'version', 'tenant', 'group']) valueIn(query, name);
  choiceIn(query, 'view', ['versions']);
  query.getAll('variable').forEach(variableFilter);
}

export default function AnalysisPage() {
  const address = useAddress();
  const { query } = address;
  const id = query.get('process');
  const latest = useDefinitions({ isLatestVersion: true });
  const processes = latest.data?.toSorted((a, b) => nameOf(a).localeCompare(nameOf(b)));
  const chosen = processes?.find(
    (one) => one.processDefinitionId === id && one.tenantId === (query.get('tenant') ?? one.tenantId),
  );
  const tenantId = chosen?.tenantId ?? query.get('tenant') ?? undefined;
  const all = useDefinitions(id && processes ? { processDefinitionId: id, tenantId } : null);
  const versions = all.data?.toSorted((a, b) => b.version - a.version);
  const isComparing = query.get('view') === 'versions';
  const { fault } = understood(() => check(query));
  useTitle(chosen ? `Analysis of ${nameOf(chosen)}` : 'Analysis');

  function content() {
    const period = periodOf(query, zone.get() === 'utc');
    if (typeof period === 'string') return <Empty title="Invalid period">{period}</Empty>;
    if (!processes || !versions) return latest.error || all.error ? null : <Loading />;
    if (!id) return <AllProcesses processes={processes} tenantId={tenantId} />;
    if (isComparing) return <Comparison versions={versions} />;
    const number = query.get('version');
    const version = versions.find((one) => String(one.version) === number);
    if (number && !version) return <Empty title={`This process has no version ${number}`} />;
    const subject = { processDefinitionId: id, tenantId, processDefinitionKey: version?.processDefinitionKey };
    return <ProcessFigures subject={subject} shown={version ?? chosen} />;
  }

  return (
    <>
      <PageHead title="Analysis" />
      <FilterBar
        views={<SavedViews />}
        search={VARIABLE}
        fields={{ group: 'Group by variable' }}
        submit="Apply"
        process={{
          processes: processes ?? [],
          versions: isComparing ? undefined : versions,
          tenant: chosen?.tenantId,
          resets: { element: null, a: null, b: null },
        }}
        period={{ dates: DATES, standard: STANDARD_PERIOD }}
        chips={{ variable: '' }}
        fault={fault}
      />
      <MaskedNote variables={variablesOf(query)} />
      {id && (isComparing || (versions?.length ?? 0) > 1) && (
        <Tabs
          label="Views"
          tabs={[
            { label: 'Durations', href: changed(address, { view: null }), current: !isComparing },
            { label: 'Compare versions', href: changed(address, { view: 'versions' }), current: isComparing },
          ]}
        />
      )}
      {!fault && content()}
    </>
  );
}

function AllProcesses({ processes, tenantId }: { processes: ProcessDefinition[]; tenantId: string | undefined }) {
  const address = useAddress();
  const throughput = useThroughput({ subject: { tenantId }, query: address.query });
  const hasTenants = new Set(processes.map((one) => one.tenantId)).size > 1;
  return (
    <>
      <CoverageNote of={throughput.data} />
      <OverTime throughput={throughput} />
      <Section card title="See where a process spends its time">
        {!processes.length && (
          <Empty
            title={may(READ_PROCESS, '*') ? 'No process is deployed' : 'You do not have permission to view any model'}
          />
        )}
        <ul class="analysis-processes">
          {processes.map((one) => (
            <li key={one.processDefinitionKey}>
              <a
                href={changed(address, {
                  process: one.processDefinitionId,
                  tenant: hasTenants ? one.tenantId : null,
                  view: null,
                })}
              >
                {nameOf(one)}
              </a>{' '}
              {hasTenants && <span class="quiet">{one.tenantId}</span>}
            </li>
          ))}
        </ul>
      </Section>
    </>
  );
}
