// Retries the incidents of selected instances. If the list is filtered by incidents, only those are selected.
import { post } from '../../api/client';
import type { ChangePreview, CreatedBatchOperation, IncidentSummary } from '../../api/types';
import { READ_BATCH } from '../../app/needs';
import { may } from '../../app/user';
import { FilterReading } from '../../search/FilterReading';
import { Dialog, show } from '../../ui/Dialog';
import { counted } from '../../ui/format';
import { startRepair } from '../incidents/Repairs';
import { SelectedIncidents } from '../incidents/Selected';
import { follow, NOTHING_TO_DO, RUNNING, type Selected, SKIPPED } from './batch';
import { type Filter, incidentFilters, within } from './filters';

interface Plan {
  incidents: IncidentSummary;
  /** Which incidents of the instances are taken. */
  text: string;
  begin: (options: object) => Promise<void>;
}

async function ofMatching(filter: Filter, instanceFilter: Filter): Promise<Plan> {
  const body = { filter, instanceFilter };
  const { incidents } = await post<ChangePreview>('incidents/resolution/dry-run', body);
  return {
    incidents: incidents!,
    text: 'Other incidents of the same instances stay open.',
    begin: (options) => startRepair('resolution', { ...body, ...options }, { title: 'Selected incidents' }, true),
  };
}

async function ofInstances(selection: Filter): Promise<Plan> {
  const path = 'process-instances/incident-resolution';
  const filter = within(selection);
  const { incidents, selectedCount } = await post<ChangePreview>(`${path}/dry-run`, { filter });
  if (!selectedCount) throw new Error(`${NOTHING_TO_DO} None of them has an incident.`);
  if (!incidents?.count) throw new Error(`No incident can be retried. Either they were resolved, or ${SKIPPED}`);
  return {
    incidents,
    text: `These are all incidents of ${counted(selectedCount, 'instance')}, including those in called instances.`,
    begin: async (options) =>
      follow(
        await post<CreatedBatchOperation>(path, { filter, ...options }),
        within(selection, { state: RUNNING, hasIncident: true }),
      ),
  };
}

async function plan(selection: Filter, list: Filter) {
  for (const filter of incidentFilters(list)) {
    if (!filter) return ofInstances(selection);
    const matching = await ofMatching(filter, selection);
    if (matching.incidents.count) return matching;
  }
  throw new Error(`${NOTHING_TO_DO} None of them has an open incident that matches the filter.`);
}

/** Counts, and asks before anything is changed. Throws if there is nothing to retry. */
export async function askToRetry({ filter, onBegun }: Selected, list: Filter, withCurrentInputs: boolean) {
  const { incidents, text, begin } = await plan(filter, list);
  const number = counted(incidents.count, 'incident');
  // A selection of rows has only their keys, but these conditions of the list still apply.
  const { errorMessage, incidentErrorPattern, incidentErrorHashCode, incidentElementId } = list;
  const conditions = { errorMessage, incidentErrorPattern, incidentErrorHashCode, incidentElementId, ...filter };
  show(
    <Dialog
      title={withCurrentInputs ? 'Retry with current inputs' : 'Retry incidents'}
      confirm={`Retry ${number}`}
      done={may(READ_BATCH) ? '' : 'Batch operation started'}
      onConfirm={() => begin({ withCurrentInputs, expectedFingerprint: incidents.fingerprint }).then(onBegun)}
    >
      <p>
        <strong>{number}</strong> will be retried. {text}{' '}
        {withCurrentInputs
          ? 'The input mappings of each element are evaluated again first.'
          : 'Jobs keep the results of their input mappings.'}
      </p>
      <SelectedIncidents incidents={incidents} />
      <FilterReading filter={conditions} />
    </Dialog>,
  );
}
