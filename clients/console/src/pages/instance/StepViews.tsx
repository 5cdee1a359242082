// How an instance got where it is: as a tree, a timeline or its audit log.
import type { ElementInstance } from '../../api/types';
import { changed, to, useAddress } from '../../app/address';
import { user } from '../../app/user';
import { RecentEntries } from '../../audit/RecentEntries';
import type { Columns } from '../../ui/csv';
import { SaveButton } from '../../ui/SaveButton';
import { Tabs } from '../../ui/Tabs';
import type { Elements } from './lineage';
import type { Standing } from './standing';
import { AtStep } from './StepSlider';
import { Timeline } from './Timeline';
import { elementSearch, Tree } from './Tree';

const COLUMNS: Columns<ElementInstance> = [
  ['Key', (one) => one.elementInstanceKey],
  ['Element', (one) => one.elementId],
  ['Name', (one) => one.elementName],
  ['Type', (one) => one.type],
  ['State', (one) => one.state],
  ['Incident', (one) => (one.hasIncident ? 'yes' : 'no')],
  ['Started', (one) => one.startDate],
  ['Ended', (one) => one.endDate],
];

/** `selected` has the selected element and those around it. */
export function StepViews({ standing, selected }: { standing: Standing; selected: Elements }) {
  const { instance, past } = standing;
  const key = instance.processInstanceKey;
  const address = useAddress();
  const isTimeline = address.query.get('show') === 'history';
  const isAudit = address.query.get('show') === 'audit';
  const tabs = [
    { label: 'Elements', href: changed(address, { show: null }), current: !isTimeline && !isAudit },
    { label: 'Timeline', href: changed(address, { show: 'history', state: null }), current: isTimeline },
  ];
  if (user().name !== null)
    tabs.push({ label: 'Audit log', href: changed(address, { show: 'audit', state: null }), current: isAudit });
  return (
    <section class="card instance-steps" aria-label="Steps">
      <div class="instance-tabs">
        <Tabs label="Step views" tabs={tabs} />
        <AtStep standing={standing} />
        {!isAudit && !past && (
          <SaveButton entity="element-instances" source={() => elementSearch(key, address.query)} columns={COLUMNS} />
        )}
      </div>
      {isAudit ? (
        <RecentEntries
          source="audit-logs"
          filter={{ processInstanceKey: key, ...(past?.time && { timestamp: { $lte: past.time } }) }}
          all={to('audit', { instance: key })}
        />
      ) : isTimeline ? (
        <Timeline standing={standing} />
      ) : (
        <Tree standing={standing} selected={selected} />
      )}
    </section>
  );
}
