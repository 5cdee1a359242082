// One instance: where it stands, what it waits for, its variables, and how it got there.
import './instance.css';
import { useMemo, useState } from 'preact/hooks';
import { explain, Problem } from '../../api/client';
import { address as addressNow, changed, go, useAddress } from '../../app/address';
import { useLive } from '../../app/live';
import { notify } from '../../app/notice';
import type { PageProps } from '../../app/routes';
import { useTitle } from '../../app/title';
import { Diagram } from '../../diagram/Diagram';
import { nameIn } from '../../diagram/model';
import { InstanceNotes } from '../../notes/InstanceNotes';
import { Empty, Loading } from '../../ui/Empty';
import { AgentConversations } from './AgentConversations';
import { hasAgent } from './conversations';
import { Details } from './Details';
import { useFaultyFlows } from './faulty';
import { FeelPrompt } from './FeelPrompt';
import { Head } from './Head';
import { choose, type Modification, rolesOf } from './modification';
import { Modify } from './Modify';
import { PastVariables } from './PastVariables';
import { standingAt } from './replay';
import { meantBy, readSelection, selectionAt } from './selection';
import { concernsInstance, readStanding, runs, type Standing } from './standing';
import { StepSlider, useHistory } from './StepSlider';
import { StepViews } from './StepViews';
import { Variables } from './Variables';
import { WaitingFor } from './WaitingFor';

export default function InstancePage({ id }: PageProps) {
  const live = useLive((signal) => readStanding(id, signal), [id], {
    everyMs: 2000,
    concerns: (change): boolean => concernsInstance(id, live.data)(change),
  });
  const standing = live.data;
  useTitle(`${standing?.instance.processDefinitionName || standing?.instance.processDefinitionId || 'Instance'} ${id}`);
  if (live.error instanceof Problem && live.error.status === 403)
    return (
      <Empty
        title="You do not have permission to view this instance"
        action={<a href="#/instances">Show all instances</a>}
      />
    );
  if (standing === undefined) return <Loading />;
  if (standing) return <Instance present={standing} />;
  return (
    <Empty title="Instance not found" action={<a href="#/instances">Show all instances</a>}>
      The instance does not exist, or it has ended and was removed from the history.
    </Empty>
  );
}

function Instance({ present }: { present: Standing }) {
  const key = present.instance.processInstanceKey;
  const elementKey = useAddress().query.get('element') ?? '';
  const { data: latestSelection } = useLive((signal) => readSelection(present, elementKey, signal), [elementKey], {
    keep: true,
    concerns: concernsInstance(key, present),
  });
  const [planned, setPlanned] = useState<Modification | null>(null);
  const modification = present.instance.state === 'ACTIVE' ? planned : null;
  const [chosenStep, setStep] = useState<number>();
  const step = modification ? undefined : chosenStep;
  const { data: history, error: historyError } = useHistory(present, step !== undefined);
  // Every panel reads only these two, so all of them show the same moment.
  const standing = useMemo(
    () => (history && step !== undefined ? standingAt(present, history, step) : present),
    [present, history, step],
  );
  const { instance, model, counts, taken, past } = standing;
  const selection = latestSelection && past ? selectionAt(latestSelection, past) : latestSelection;
  const faulty = useFaultyFlows();
  const scope =
    selection && (!past || past.elements.has(selection.element.elementInstanceKey)) ? selection.element : undefined;

  async function select(id: string) {
    const isActive = Boolean(counts.get(id)?.active || counts.get(id)?.incidents);
    if (modification) return setPlanned(choose(modification, id, isActive));
    const meant = await meantBy(id, standing);
    if (!meant) notify(`The instance ${past ? 'had' : 'has'} not reached “${nameIn(model, id)}”.`);
    const now = addressNow();
    if (now.path[1] === key) go(changed(now, { element: meant === now.query.get('element') ? null : meant }));
  }
  const onSelect = (id: string) => void select(id).catch((error: unknown) => notify(explain(error), true));

  return (
    <>
      <Head
        standing={standing}
        isModifying={Boolean(modification)}
        onModify={() => setPlanned(modification ? null : { steps: [], chosen: null })}
      />
      <div class="instance-panels">
        <div class={`card instance-top ${model ? '' : 'missing'}`}>
          {!modification && <StepSlider history={history} error={historyError} index={step} onChange={setStep} />}
          <div class="instance-diagram">
            <Diagram
              model={model}
              processId={instance.processDefinitionId}
              label="Instance diagram"
              counts={counts}
              ended="repeated"
              taken={taken}
              faulty={faulty}
              selected={modification ? null : selection?.element.elementId}
              roles={modification ? rolesOf(modification) : undefined}
              selectsCollapsed={Boolean(modification)}
              grows
              onSelect={onSelect}
            />
          </div>
        </div>
        <div class="stack">
          {modification && (
            <Modify standing={standing} modification={modification} onChange={setPlanned} onChoose={onSelect} />
          )}
          {selection && <Details selection={selection} standing={standing} />}
          {!modification && runs(instance) && <WaitingFor standing={standing} shown={selection?.incidents ?? []} />}
          <StepViews standing={standing} selected={selection?.path ?? new Map()} />
        </div>
        <div class="stack">
          {past && <PastVariables past={past} scopeKey={scope?.elementInstanceKey} />}
          {!past && scope && <Variables standing={standing} element={scope} />}
          {!past && <Variables standing={standing} element={undefined} />}
          {!past && <InstanceNotes instance={instance} nameOf={(id) => nameIn(model, id)} />}
          {!past && hasAgent(model) && <AgentConversations standing={standing} />}
          <FeelPrompt instanceKey={key} element={scope} step={past?.index} />
        </div>
      </div>
    </>
  );
}
