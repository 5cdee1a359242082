// Ids of elements mean something in one version only: asks which, if a selection has several.
import { type Found, post } from '../../api/client';
import type { ProcessDefinition, VersionStatistics } from '../../api/types';
import { marked, readRollouts } from '../../rollout/statuses';
import { Dialog, show } from '../../ui/Dialog';
import { counted } from '../../ui/format';
import { NOTHING_TO_DO } from './batch';
import { readDefinitions, versionName } from './definitions';
import type { Filter } from './filters';

export async function withOneVersion(filter: Filter, next: (version: ProcessDefinition) => unknown) {
  const [{ items }, deployed] = await Promise.all([
    post<Found<VersionStatistics>>('process-definitions/statistics/process-instances-by-version', {
      filter,
      page: { limit: 1000 },
    }),
    readDefinitions(),
  ]);
  const running = new Map(
    items.map((one) => [
      one.processDefinitionKey,
      one.activeInstancesWithIncidentCount + one.activeInstancesWithoutIncidentCount,
    ]),
  );
  const versions = deployed.filter((one) => running.has(one.processDefinitionKey));
  if (!versions.length) throw new Error(NOTHING_TO_DO);
  if (versions.length === 1) return void (await next(versions[0]!));
  // The marks only add to the names, so the choice does not depend on them.
  const rollouts = await readRollouts().catch(() => []);
  show(
    <Dialog
      title="Select a version"
      confirm="Next"
      onConfirm={(form) => next(versions[Number(new FormData(form).get('version'))]!)}
    >
      <fieldset>
        <legend>The selected instances belong to several versions. Apply the operation to:</legend>
        {versions.map((one, at) => (
          <label key={one.processDefinitionKey} class="choice">
            <input type="radio" name="version" value={at} defaultChecked={at === 0} />
            {marked(versionName(one), rollouts, one.processDefinitionKey)}
            <span class="quiet">{counted(running.get(one.processDefinitionKey) ?? 0, 'instance')}</span>
          </label>
        ))}
      </fieldset>
    </Dialog>,
  );
}
