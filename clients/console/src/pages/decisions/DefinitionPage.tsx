// A deployed decision, to be looked at and tried.
import { useState } from 'preact/hooks';
import { about } from '../../api/changes';
import { get, search, searchAll, unlessMissing } from '../../api/client';
import type { DecisionDefinition } from '../../api/types';
import { go, to, useAddress } from '../../app/address';
import { act } from '../../app/command';
import { mayOpen } from '../../app/entrance';
import { useLive } from '../../app/live';
import { EVALUATE_DECISION, READ_RESOURCE } from '../../app/needs';
import type { PageProps } from '../../app/routes';
import { useTitle } from '../../app/title';
import { lacks, may } from '../../app/user';
import { Button } from '../../ui/Button';
import { download } from '../../ui/csv';
import { EarlierRules } from '../../ui/EarlierRules';
import { Empty, Loading } from '../../ui/Empty';
import { PageHead } from '../../ui/Page';
import { Evaluate } from './Evaluate';
import { Graph } from './Graph';
import { Logic } from './Logic';
import { type GraphNode, logicOf } from './model';
import { fetchXml, useModel } from './models';
import { NoModel } from './NoModel';
import './decisions.css';

/** The decision of a link without a key, as the Modeler has them: `?name=ID&version=N`. */
async function named(query: URLSearchParams, signal: AbortSignal) {
  const [name, version] = [query.get('name'), query.get('version') ?? ''];
  if (!name) return null;
  const filter = {
    decisionDefinitionId: name,
    tenantId: query.get('tenant') ?? undefined,
    ...(/^\d{1,9}$/.test(version) ? { version: Number(version) } : { isLatestVersion: true }),
  };
  return (await search<DecisionDefinition>('decision-definitions', { filter, limit: 1, signal })).items[0];
}

async function read(key: string, query: URLSearchParams, signal: AbortSignal) {
  const opened = /^\d{1,19}$/.test(key)
    ? await unlessMissing(get<DecisionDefinition>(`decision-definitions/${key}`, signal), null)
    : await named(query, signal);
  if (!opened) return null;
  const { decisionRequirementsId, tenantId } = opened;
  const filter = { decisionRequirementsId, tenantId };
  const sort = [{ field: 'version', order: 'DESC' as const }];
  return {
    opened,
    related: await searchAll<DecisionDefinition>('decision-definitions', { filter, sort, signal }, 5000),
  };
}

/** `?element=ID` shows another decision or a knowledge model of the same file. */
export default function DefinitionPage({ id }: PageProps) {
  const { query } = useAddress();
  const { data, error } = useLive((signal) => read(id, query, signal), [id || String(query)], {
    concerns: about('decision-definitions'),
  });
  const model = useModel(data?.opened.decisionDefinitionKey);
  const element = query.get('element');
  const [isTrying, setTrying] = useState(false);
  const definition =
    data?.related.find(
      (one) =>
        one.decisionDefinitionId === element && one.decisionRequirementsKey === data.opened.decisionRequirementsKey,
    ) ?? data?.opened;
  const name = definition?.name?.trim() || definition?.decisionDefinitionId || 'Decision';
  useTitle(name);
  if (data === undefined) return error ? null : <Loading />;
  if (!data || !definition) {
    return (
      <Empty title="Decision not found" action={<a href="#/decisions?show=deployed">Show the deployed decisions</a>}>
        It may have been deleted.
      </Empty>
    );
  }
  const { decisionDefinitionId, decisionDefinitionKey, tenantId } = definition;
  const isRead = model && typeof model === 'object';
  const nodes = isRead ? model.nodes.filter((one) => logicOf(one.element)) : [];
  const own = nodes.find((one) => one.id === decisionDefinitionId);
  const shown = nodes.find((one) => one.id === element) ?? own;
  const linkOf = (node: GraphNode) =>
    to(['decision-definition', data.opened.decisionDefinitionKey], { element: node.id });

  async function save() {
    const xml = await fetchXml(decisionDefinitionKey);
    if (xml === null) throw new Error('The model is no longer available.');
    download(`${data?.opened.decisionRequirementsId}.dmn`, new Blob([xml], { type: 'application/octet-stream' }));
  }

  return (
    <>
      <PageHead
        title={name}
        crumbs={<a href="#/decisions?show=deployed">Deployed decisions</a>}
        actions={
          <>
            <select
              aria-label="Version"
              value={decisionDefinitionKey}
              onChange={(event) => go(to(['decision-definition', event.currentTarget.value]))}
            >
              {data.related
                .filter((one) => one.decisionDefinitionId === decisionDefinitionId)
                .map((one) => (
                  <option key={one.decisionDefinitionKey} value={one.decisionDefinitionKey}>
                    Version {one.version}
                  </option>
                ))}
            </select>
            <a class="button" href={to('decisions', { decision: decisionDefinitionId })}>
              Evaluations
            </a>
            {mayOpen('editor') && may(READ_RESOURCE, definition.decisionRequirementsId) && (
              <a class="button" href={to('editor', { decision: definition.decisionRequirementsKey })}>
                Edit
              </a>
            )}
            <Button onClick={() => act('', save)}>Download</Button>
            <Button
              kind="primary"
              disabled={lacks(EVALUATE_DECISION, decisionDefinitionId) ?? model === undefined}
              onClick={() => setTrying(true)}
            >
              Evaluate
            </Button>
          </>
        }
      >
        <p class="quiet mono user-text">
          {decisionDefinitionId}
          {tenantId === '<default>' ? '' : ` of ${tenantId}`}
        </p>
        <EarlierRules rules={definition.rules} />
      </PageHead>
      {isRead ? (
        <div class="split with-now">
          <Graph model={model} selected={shown?.id ?? ''} linkOf={linkOf} />
          <nav class="card" aria-labelledby="decision-nodes">
            <div class="card-head">
              <h2 id="decision-nodes">In this file</h2>
            </div>
            <ul class="decision-list">
              {nodes.map((node) => (
                <li key={node.drawnId}>
                  <a href={linkOf(node)} aria-current={node === shown || undefined}>
                    <span class="user-text">{node.name}</span>
                    {node.kind !== 'decision' && <span class="quiet">Knowledge model</span>}
                  </a>
                </li>
              ))}
            </ul>
          </nav>
        </div>
      ) : (
        <NoModel model={model} />
      )}
      {shown && <Logic key={shown.drawnId} node={shown} />}
      {isTrying && <Evaluate definition={definition} name={name} node={own} onClose={() => setTrying(false)} />}
    </>
  );
}
