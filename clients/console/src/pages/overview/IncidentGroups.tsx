import { about } from '../../api/changes';
import { type Found, post } from '../../api/client';
import type { ErrorElementStatistics, ErrorPatternStatistics, Incident } from '../../api/types';
import { changed, to, useAddress } from '../../app/address';
import { useLive } from '../../app/live';
import type { Columns } from '../../ui/csv';
import { Empty, Loading } from '../../ui/Empty';
import { count } from '../../ui/format';
import { SaveButton } from '../../ui/SaveButton';
import { Tabs } from '../../ui/Tabs';
import { DEFAULT_TENANT } from '../../ui/TenantChoice';

type Group = ErrorPatternStatistics | ErrorElementStatistics;

const COLUMNS: Columns<Incident> = [
  ['Key', (one) => one.incidentKey],
  ['Process', (one) => one.processDefinitionId],
  ['Instance', (one) => one.processInstanceKey],
  ['Element', (one) => one.elementId],
  ['Type', (one) => one.errorType],
  ['Message', (one) => one.errorMessage],
  ['Since', (one) => one.creationTime],
  ['Job', (one) => one.jobKey],
];
const LARGEST = { sort: [{ field: 'activeInstancesWithErrorCount', order: 'DESC' }], page: { limit: 50 } };

/** Open incidents by their cause, each with the way to its instances. */
export function IncidentGroups() {
  const address = useAddress();
  const isByElement = address.query.get('by') === 'element';
  const path = `incidents/statistics/process-instances-by-${isByElement ? 'element' : 'error-pattern'}`;
  const { data, error } = useLive((signal) => post<Found<Group>>(path, LARGEST, signal), [path], {
    concerns: about('incidents'),
  });
  return (
    <section class="card" aria-label="Incidents">
      <div class="card-head">
        <h2>Incidents</h2>
        <Tabs
          label="Incident grouping"
          kind="choices"
          tabs={[
            { label: 'By message', href: changed(address, { by: null }), current: !isByElement },
            { label: 'By element', href: changed(address, { by: 'element' }), current: isByElement },
          ]}
        />
        <SaveButton
          entity="incidents"
          source={() => ({ filter: { state: 'ACTIVE' } })}
          columns={COLUMNS}
          disabled={!data?.items.length}
        />
      </div>
      {!data ? (
        !error && <Loading />
      ) : data.items.length ? (
        <ul class="errors">
          {data.items.map((group) => (
            <li key={linkOf(group)}>
              <a class="user-text" href={linkOf(group)}>
                {'errorPattern' in group ? (
                  group.errorPattern || 'No error message'
                ) : (
                  <>
                    {group.elementName || group.elementId}{' '}
                    <span class="quiet">
                      in {group.processDefinitionId}
                      {group.tenantId === DEFAULT_TENANT ? '' : ` of ${group.tenantId}`}
                    </span>
                  </>
                )}
              </a>
              <span class="number">{count(group.activeInstancesWithErrorCount)}</span>
            </li>
          ))}
        </ul>
      ) : (
        <Empty title="No incidents">Incidents appear here, grouped by cause.</Empty>
      )}
      {data && data.page.totalItems > data.items.length && (
        <p class="quiet">
          The {data.items.length} largest of {count(data.page.totalItems)} groups
        </p>
      )}
    </section>
  );
}

/** Without a state: suspended instances keep their incidents, and are counted. */
function linkOf(group: Group) {
  if ('errorPattern' in group) return to('instances', { cause: group.errorPattern || ' ' });
  const tenant = group.tenantId === DEFAULT_TENANT ? null : group.tenantId;
  return to('instances', { process: group.processDefinitionId, tenant, at: group.elementId });
}
