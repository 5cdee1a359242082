// The results of the selected element's expressions, with the values of a real instance.
import './values.css';
import type Modeler from 'bpmn-js/lib/Modeler';
import type Selection from 'diagram-js/lib/features/selection/Selection';
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { about } from '../../api/changes';
import { explain, get, post, search, searchAll } from '../../api/client';
import type { ElementInstance, ExplainedExpression, InstanceSteps, ProcessInstance } from '../../api/types';
import { to } from '../../app/address';
import { useLive } from '../../app/live';
import { EVALUATE_EXPRESSION } from '../../app/needs';
import { lacks } from '../../app/user';
import { modelOf } from '../../diagram/models';
import { parseModel, titleOf } from '../../difference/xml';
import { Result } from '../../pages/instance/Expressions';
import { concernsInstance } from '../../pages/instance/standing';
import { Loading } from '../../ui/Empty';
import { Field } from '../../ui/Field';
import { when, words } from '../../ui/format';
import type { PanelProps } from '../editing';
import { useDelayed } from '../useDelayed';
import { useCompletion } from './completion';
import type { History } from './moment';
import { type Question, questionsOf } from './questions';

const MOST_LISTED = 50;
/** An instance with more elements has no steps. */
const MOST_ELEMENTS = 5000;

async function readInstances(filter: object, signal: AbortSignal) {
  const sort = [{ field: 'startDate', order: 'DESC' as const }];
  return (await search<ProcessInstance>('process-instances', { filter, sort, limit: MOST_LISTED, signal })).items;
}

async function readHistory(
  { processInstanceKey, processDefinitionKey }: ProcessInstance,
  signal: AbortSignal,
): Promise<History> {
  const { items: steps } = await get<InstanceSteps>(`process-instances/${processInstanceKey}/steps`, signal);
  const query = {
    filter: { processInstanceKey },
    sort: [{ field: 'elementInstanceKey', order: 'ASC' as const }],
    signal,
  };
  const [elements, model] = await Promise.all([
    searchAll<ElementInstance>('element-instances', query, MOST_ELEMENTS),
    modelOf(processDefinitionKey),
  ]);
  const started = new Set(steps.map((one) => one.elementInstanceKey));
  return {
    steps,
    elements: new Map(
      elements.filter((one) => started.has(one.elementInstanceKey)).map((one) => [one.elementInstanceKey, one]),
    ),
    model: model && parseModel(model.xml),
  };
}

/** The business object of the only selected element. Its ID can change. */
function useSelected(modeler: Modeler | null) {
  const [selected, setSelected] = useState<{ id: string }>();
  useLayoutEffect(() => {
    if (!modeler) return;
    function update() {
      const all = modeler!.get<Selection>('selection').get();
      setSelected(all.length === 1 ? all[0].businessObject : undefined);
    }
    update();
    modeler.on('selection.changed', update);
    return () => modeler.off('selection.changed', update);
  }, [modeler]);
  return selected;
}

export default function ValuesPanel({ editing, isShown }: PanelProps) {
  const { draft, folder, modeler, tenantId } = editing;
  const file = useMemo(() => modeler && parseModel(draft.text), [modeler, draft.text]);
  const selected = useSelected(modeler);
  const element = file?.getElementById(selected?.id ?? '') ?? null;
  const processId = (element?.closest('process') ?? file?.querySelector('process[isExecutable="true"]'))?.id ?? '';
  const [typed, setTyped] = useState('');
  const [chosenKey, choose] = useState('');

  const key = typed.trim();
  const instances = useLive(
    async (signal) => {
      if (!processId || !/^\d{0,18}$/.test(key)) return [];
      return readInstances(
        { processDefinitionId: processId, tenantId, ...(key ? { processInstanceKey: key } : {}) },
        signal,
      );
    },
    [processId, tenantId, key, isShown],
    {
      quiet: true,
      // On a cluster, the latest instance could change all the time.
      concerns: (change): boolean =>
        isShown && (!!folder || !instances.data?.length) && about('process-instances')(change),
    },
  );
  const instance = instances.data?.find((one) => one.processInstanceKey === chosenKey) ?? instances.data?.[0];
  useCompletion(editing, file, instance);
  if (!isShown) return null;
  if (!processId) return <p class="quiet">No executable process is shown.</p>;

  return (
    <div class="values">
      <div class="values-bar">
        <Field label="Instance">
          <select
            value={instance?.processInstanceKey}
            disabled={!instance}
            onChange={(event) => choose(event.currentTarget.value)}
          >
            {instances.data?.map(({ processInstanceKey: one, startDate, processDefinitionVersion, state }) => (
              <option key={one} value={one}>
                {`${one}, version ${processDefinitionVersion}, ${words(state).toLowerCase()}, started ${when(startDate)}`}
              </option>
            ))}
          </select>
        </Field>
        <input
          aria-label="Key of another instance"
          placeholder="Key of another instance"
          value={typed}
          onInput={(event) => setTyped(event.currentTarget.value)}
        />
        {instance && <a href={to(['instance', instance.processInstanceKey])}>Open the instance</a>}
      </div>
      {instance ? (
        <Results key={instance.processInstanceKey} instance={instance} element={element} />
      ) : instances.error ? (
        <p class="problem user-text">{explain(instances.error)}</p>
      ) : instances.data ? (
        <p class="quiet user-text">
          {key
            ? `“${processId}” has no instance with this key that you may read.`
            : `“${processId}” has no instance that you may read. Start one to see the results of its expressions here.`}
        </p>
      ) : (
        <Loading />
      )}
    </div>
  );
}

function Results({ instance, element }: { instance: ProcessInstance; element: Element | null }) {
  const { data: history, error } = useLive((signal) => readHistory(instance, signal), [], {
    quiet: true,
    concerns: concernsInstance(instance.processInstanceKey),
  });
  const lack = lacks(EVALUATE_EXPRESSION);
  if (lack) return <p class="quiet">{lack}</p>;
  if (error) return <p class="problem user-text">{explain(error)}</p>;
  if (!element) return <p class="quiet">Select an element or a flow to see the results of its expressions.</p>;
  if (!history) return <Loading />;
  const questions = questionsOf(element, history);
  if (!questions.length) return <p class="quiet user-text">“{titleOf(element)}” has no FEEL expression.</p>;
  return (
    <>
      <ul aria-label="Results">
        {questions.map((one, at) => (
          <li key={`${element.id} ${at} ${one.label}`}>
            {one.moment && one.moment !== questions[at - 1]?.moment && (
              <p class="values-moment user-text">Values {one.moment}</p>
            )}
            <Answer question={one} instanceKey={instance.processInstanceKey} history={history} />
          </li>
        ))}
      </ul>
      <p class="hint">
        Your changes to other elements do not affect these values. To see their effect, run or replay the draft.
      </p>
    </>
  );
}

function Answer({ question, instanceKey, history }: { question: Question; instanceKey: string; history: History }) {
  const { label, text, request, obstacle, expected, locals = [] } = question;
  const notes = locals.length
    ? [`It reads ${locals.join(', ')} as the draft sets ${locals.length > 1 ? 'them' : 'it'} here.`]
    : [];
  const { data, error, isStale } = useDelayed(
    async (signal) =>
      request && post<ExplainedExpression>(`process-instances/${instanceKey}/expression/evaluation`, request, signal),
    // The same request for the latest step has another answer once the instance has continued.
    [JSON.stringify(request), history],
  );
  const isMistyped = expected && data?.result && !expected.starts.test(data.result);
  const problem = isMistyped ? `The result must be ${expected.words}, so the engine would raise an incident.` : null;
  return (
    <div class="values-row" role="group" aria-label={label} aria-busy={!obstacle && isStale}>
      <span class="user-text">{label}</span>
      <code>{text}</code>
      <div>
        {obstacle ? (
          <p class="quiet user-text">No result. {obstacle}</p>
        ) : error ? (
          <p class="wrong user-text">{explain(error)}</p>
        ) : (
          data && <Result of={{ ...data, problem: data.problem ?? problem, notes: [...data.notes, ...notes] }} />
        )}
      </div>
    </div>
  );
}
