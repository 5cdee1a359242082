// One decision that was made: among the others of its evaluation, with the rules that matched, and its values.
import { get, searchAll, unlessMissing } from '../../api/client';
import type { DecisionInstance } from '../../api/types';
import { to } from '../../app/address';
import { useLive } from '../../app/live';
import type { PageProps } from '../../app/routes';
import { useTitle } from '../../app/title';
import { CopyButton, KeyText } from '../../ui/Copy';
import { Empty, Loading } from '../../ui/Empty';
import { pretty } from '../../ui/format';
import { PageHead } from '../../ui/Page';
import { PageLink } from '../../ui/PageLink';
import { State } from '../../ui/State';
import { Time } from '../../ui/Time';
import { Graph } from './Graph';
import { instanceOf, linkTo, nameOf } from './evaluations';
import { Logic } from './Logic';
import type { GraphNode } from './model';
import { useModel } from './models';
import { NoModel } from './NoModel';
import './decisions.css';

const placeOf = (one: DecisionInstance) => Number(one.decisionEvaluationInstanceKey.split('-')[1]);

/** The key of a whole evaluation stands for its last decision, which has the result or has failed. */
async function read(id: string, signal: AbortSignal) {
  const [, evaluationKey, place] = /^(\d{1,19})(-\d+)?$/.exec(id) ?? [];
  if (!evaluationKey) return null;
  const filter = { decisionEvaluationKey: evaluationKey };
  const all = await searchAll<DecisionInstance>('decision-instances', { filter, signal }, 1000);
  all.sort((a, b) => placeOf(a) - placeOf(b));
  const key = place ? id : all.at(-1)?.decisionEvaluationInstanceKey;
  const decision = key && (await unlessMissing(get<DecisionInstance>(`decision-instances/${key}`, signal), null));
  return decision ? { decision, all } : null;
}

export default function DecisionPage({ id }: PageProps) {
  // What was decided never changes.
  const { data, error } = useLive((signal) => read(id, signal), [id], { concerns: () => false, everyMs: 60_000 });
  const model = useModel(data?.decision.decisionDefinitionKey);
  useTitle(data ? nameOf(data.decision) : 'Decision');
  if (data === undefined) return error ? null : <Loading />;
  if (!data) {
    return (
      <Empty title="Decision not found" action={<a href="#/decisions">Show all decisions</a>}>
        It may have been removed from the history.
      </Empty>
    );
  }
  const { decision, all } = data;
  const isRead = model && typeof model === 'object';
  const node = isRead && model.nodes.find((one) => one.id === decision.decisionDefinitionId);
  function linkOf({ id: element }: GraphNode) {
    const made = all.findLast((one) => one.decisionDefinitionId === element);
    return made ? linkTo(made) : to(['decision-definition', decision.decisionDefinitionKey], { element });
  }
  return (
    <>
      <Head decision={decision} />
      {decision.evaluationFailure && <p class="problem user-text">{decision.evaluationFailure}</p>}
      <div class="split with-now">
        {isRead ? (
          <Graph model={model} selected={decision.decisionDefinitionId} evaluated={all} linkOf={linkOf} />
        ) : (
          <NoModel model={model} />
        )}
        <Steps all={all} current={decision} />
      </div>
      {node && <Logic node={node} evaluated={decision} />}
      <div class="split even">
        <Inputs decision={decision} />
        <Result decision={decision} />
      </div>
    </>
  );
}

function Head({ decision }: { decision: DecisionInstance }) {
  const instance = instanceOf(decision);
  return (
    <PageHead
      title={
        <>
          {nameOf(decision)} <State state={decision.state} />
        </>
      }
      crumbs={<a href="#/decisions">Decisions</a>}
    >
      <dl class="facts">
        <div>
          <dt>Key</dt>
          <dd>
            <KeyText value={decision.decisionEvaluationInstanceKey} />
          </dd>
        </div>
        <div>
          <dt>Definition</dt>
          <dd>
            <PageLink href={to(['decision-definition', decision.decisionDefinitionKey])}>
              Version {decision.decisionDefinitionVersion}
            </PageLink>
          </dd>
        </div>
        <div>
          <dt>Time</dt>
          <dd>
            <Time iso={decision.evaluationDate} />
          </dd>
        </div>
        {instance && (
          <div>
            <dt>Process instance</dt>
            <dd>
              <PageLink href={to(['instance', instance])}>{instance}</PageLink>
            </dd>
          </div>
        )}
      </dl>
    </PageHead>
  );
}

const Steps = ({ all, current }: { all: DecisionInstance[]; current: DecisionInstance }) => (
  <nav class="card" aria-labelledby="decision-steps">
    <div class="card-head">
      <h2 id="decision-steps">Decisions in this evaluation</h2>
    </div>
    <ol class="decision-list">
      {all.map((one) => (
        <li key={one.decisionEvaluationInstanceKey}>
          <a href={linkTo(one)} aria-current={placeOf(one) === placeOf(current) || undefined}>
            <span class="user-text">{nameOf(one)}</span>
            {one.state === 'FAILED' ? (
              <State state="FAILED" />
            ) : (
              <span class="mono quiet">{one.result?.slice(0, 80)}</span>
            )}
          </a>
        </li>
      ))}
    </ol>
  </nav>
);

const Values = ({ rows }: { rows: [string, string][] }) => (
  <dl class="boxed">
    {rows.map(([name, value], at) => (
      <div key={at}>
        <dt class="user-text">{name}</dt>
        <dd class="mono user-text">{value}</dd>
      </div>
    ))}
  </dl>
);

const Inputs = ({ decision: { evaluatedInputs = [] } }: { decision: DecisionInstance }) => (
  <section class="card">
    <div class="card-head">
      <h2>Inputs</h2>
    </div>
    {evaluatedInputs.length ? (
      <Values rows={evaluatedInputs.map((one) => [one.inputName || one.inputId, one.inputValue])} />
    ) : (
      <p class="quiet">No inputs were recorded. Inputs are recorded only for evaluated decision tables.</p>
    )}
  </section>
);

function Result({ decision: { result, matchedRules = [] } }: { decision: DecisionInstance }) {
  const outputs = matchedRules.flatMap(({ ruleIndex, evaluatedOutputs }) =>
    evaluatedOutputs.map(({ outputName, outputValue }): [string, string] => [
      `Rule ${ruleIndex}${outputName ? `: ${outputName}` : ''}`,
      outputValue,
    ]),
  );
  return (
    <section class="card decision-result">
      <div class="card-head">
        <h2>Result</h2>
        <CopyButton text={result ?? 'null'} what="Result" />
      </div>
      <pre class="value mono" tabIndex={0}>
        {pretty(result ?? 'null')}
      </pre>
      {outputs.length > 0 && <Values rows={outputs} />}
    </section>
  );
}
