// Where the instances of a list stand, on the diagram of their process.
import { useEffect, useState } from 'preact/hooks';
import { about } from '../../api/changes';
import { type Found, post } from '../../api/client';
import type { ElementStatistics, ProcessDefinition } from '../../api/types';
import { changed, go, to, useAddress } from '../../app/address';
import { useLive } from '../../app/live';
import { zone } from '../../app/preferences';
import { type Counts, Diagram } from '../../diagram/Diagram';
import { useModel } from '../../diagram/models';
import { marked, markOf, rolloutLink, useRollouts } from '../../rollout/statuses';
import { without } from '../../search/query';
import { count } from '../../ui/format';
import { tenantInLink } from '../../ui/TenantChoice';
import { versionName } from './definitions';
import { type Filter, filtering, instanceFilter, isOfRunning } from './filters';

/** Each takes a request. */
const MOST_VERSIONS = 10;

/** Of many versions, those in which something runs. */
async function worthCounting(versions: ProcessDefinition[], filter: Filter, signal: AbortSignal) {
  if (versions.length <= MOST_VERSIONS || (filter.state && !isOfRunning(filter))) return versions;
  const body = { filter: { processDefinitionId: filter.processDefinitionId }, page: { limit: 1000 } };
  const { items } = await post<Found<ProcessDefinition>>(
    'process-definitions/statistics/process-instances-by-version',
    body,
    signal,
  );
  return versions.filter((one) => items.some((each) => each.processDefinitionKey === one.processDefinitionKey));
}

async function readCounts(versions: ProcessDefinition[], listed: Filter, signal: AbortSignal) {
  const filter = { ...listed };
  // The other elements keep their counts while one is chosen.
  for (const name of ['processDefinitionId', 'processDefinitionVersion', 'elementId', 'elementInstanceState'])
    delete filter[name];
  const wanted = await worthCounting(versions, listed, signal);
  const answers = await Promise.all(
    wanted
      .slice(0, MOST_VERSIONS)
      .map((one) =>
        post<Found<ElementStatistics>>(
          `process-definitions/${one.processDefinitionKey}/statistics/element-instances`,
          { filter, excludeMultiInstanceBodies: true },
          signal,
        ),
      ),
  );
  // Where running instances have passed is no news in a list of them.
  const ended = filter.state && !isOfRunning(filter) ? (['completed', 'canceled'] as const) : [];
  const counts = new Map<string, Counts>();
  for (const item of answers.flatMap((answer) => answer.items)) {
    const sum = counts.get(item.elementId) ?? {};
    for (const name of ['active', 'incidents', ...ended] as const) sum[name] = (sum[name] ?? 0) + item[name];
    counts.set(item.elementId, sum);
  }
  return { counts, isWhole: wanted.length <= MOST_VERSIONS };
}

export interface ListDiagramProps {
  /** Those that the list is about, the newest first. The newest that is not withheld is drawn. */
  versions: ProcessDefinition[];
  filter: Filter;
  /** To count and to draw take long, and must not hold up the first rows. */
  isAfterRows: boolean;
}

export function ListDiagram({ versions, filter, isAfterRows }: ListDiagramProps) {
  const [isDue, setIsDue] = useState(false);
  useEffect(() => void (isAfterRows && setIsDue(true)), [isAfterRows]);
  const address = useAddress();
  const rollouts = useRollouts();
  const drawn = versions.find((one) => !markOf(rollouts, one.processDefinitionKey)?.isWithheld) ?? versions[0]!;
  const model = useModel(isDue ? drawn.processDefinitionKey : null, drawn.processDefinitionId);
  const { data } = useLive(
    async (signal) => (isDue ? readCounts(versions, instanceFilter(address.query), signal) : undefined),
    [
      isDue,
      JSON.stringify([
        versions.length,
        drawn.processDefinitionKey,
        String(without(filtering(address.query), 'element')),
        zone.get(),
      ]),
    ],
    { concerns: about('process-instances', 'incidents', 'element-instances') },
  );
  if (model === null || (model && model.diagram < 0)) return null;
  const selected = address.query.get('element');
  const elsewhere = [...(data?.counts ?? [])]
    .filter(([id]) => model && !model.nodes.has(id))
    .reduce((sum, [, { active = 0, incidents = 0 }]) => sum + active + incidents, 0);
  const which =
    versions.length === 1
      ? 'this version'
      : data?.isWhole === false
        ? `the newest ${MOST_VERSIONS} versions`
        : 'all versions';
  return (
    <section class="card list-diagram" aria-label="Diagram">
      <div class="card-head">
        <h2>{marked(versionName(drawn), rollouts, drawn.processDefinitionKey)}</h2>
        <span class="quiet">
          {!data ? 'Counting…' : `Counts cover ${filter.state ? '' : 'running instances in '}${which}`}
          {elsewhere > 0 && `; ${count(elsewhere)} more at elements that this version does not have`}
        </span>
        <a
          class="button plain"
          href={to('analysis', {
            process: drawn.processDefinitionId,
            tenant: tenantInLink(drawn.tenantId),
            version: address.query.get('version'),
          })}
        >
          Durations
        </a>
        <a class="button plain" href={rolloutLink(drawn)}>
          Rollout
        </a>
      </div>
      <Diagram
        model={model}
        label={versionName(drawn)}
        counts={data?.counts}
        ended="always"
        selected={selected}
        onSelect={(id) => go(changed(address, { element: id === selected ? null : id, page: null }))}
      />
    </section>
  );
}
