// What an instance is doing: what has stopped, what its elements wait for, and what can be done about it.
import { post } from '../../api/client';
import type { ElementInstance, Incident, WaitReason } from '../../api/types';
import { changed, to, useAddress } from '../../app/address';
import { useCommand } from '../../app/command';
import { mayOpen } from '../../app/entrance';
import { useLive, useNow } from '../../app/live';
import { PUBLISH_MESSAGE, REPAIR_INSTANCE, UPDATE_INSTANCE } from '../../app/needs';
import { lacks } from '../../app/user';
import { nameIn } from '../../diagram/model';
import { Button } from '../../ui/Button';
import { show } from '../../ui/Dialog';
import { Empty } from '../../ui/Empty';
import { count, counted, words } from '../../ui/format';
import { TimerActions } from '../timers/TimerActions';
import { CompleteJob, SendMessage } from './ByHand';
import { IncidentBox } from './IncidentBox';
import { JobTries } from './JobTries';
import { isScope, labelOf } from './lineage';
import { sentenceOf, USER_TASK_JOB, waitsOf } from './reasons';
import { durationOf, obstacleOf, readReasons, type Standing } from './standing';
import { AtStep } from './StepSlider';

/** At a step, the elements without an incident get the reasons that they had at its time. */
function useWaits({ instance, active, waits, past }: Standing) {
  const keys = past ? active.filter((one) => !one.hasIncident).map((one) => one.elementInstanceKey) : [];
  const at = past?.time ?? undefined;
  const { data = [] } = useLive(
    async (signal) => (at ? readReasons(instance.processInstanceKey, keys, signal, at) : []),
    [String(keys), at],
    { concerns: () => false, quiet: true },
  );
  return past ? { ...waits, reasons: data } : waits;
}

/** The incidents in `shown` are in another panel already. */
export function WaitingFor({ standing, shown }: { standing: Standing; shown: Incident[] }) {
  const { instance, model, counts, active, items, incidentCount, past } = standing;
  const waits = useWaits(standing);
  const address = useAddress();
  const nowMs = useNow();
  const { run, busy } = useCommand();
  const key = instance.processInstanceKey;
  const obstacle = obstacleOf(instance);
  const processId = instance.processDefinitionId;
  // A scope waits for what is in it, which is listed itself.
  const rows = [...active, undefined]
    .map((element: ElementInstance | undefined) => ({ element, ...waitsOf(element?.elementInstanceKey ?? key, waits) }))
    .filter(({ element, incidents, reasons }) => incidents.length || reasons.length || (element && !isScope(element)))
    .sort((a, b) => Math.sign(b.incidents.length) - Math.sign(a.incidents.length));
  const hasHiddenIncident = instance.hasIncident && !incidentCount;
  const listed = Map.groupBy(
    active.filter((one) => !one.hasIncident),
    (one) => one.elementId,
  );
  // The whole of a multi-instance counts only while it has no items.
  const listedOf = (id: string, all = listed.get(id) ?? []) =>
    all.filter((one) => one.type !== 'MULTI_INSTANCE_BODY').length || all.length;
  const unlisted = [...counts.values()]
    .filter(({ elementId }) => !/process$/i.test(model?.nodes.get(elementId)?.type ?? 'process'))
    .map(({ elementId, active }) => ({ elementId, more: active - listedOf(elementId) }))
    .filter(({ more }) => more > 0);

  return (
    <section class="card now" aria-labelledby="waiting-for">
      <div class="card-head">
        <h2 id="waiting-for" tabIndex={-1}>
          {instance.state === 'SUSPENDED' ? 'Suspended at' : 'Waiting for'}
          <AtStep standing={standing} />
        </h2>{' '}
        {incidentCount > 1 &&
          !past &&
          [false, true].map((withCurrentInputs) => (
            <Button
              key={withCurrentInputs}
              kind={withCurrentInputs ? 'plain' : undefined}
              busy={busy}
              disabled={lacks(REPAIR_INSTANCE, processId) ?? obstacle}
              onClick={() =>
                run(`Retrying ${counted(incidentCount, 'incident')}`, () =>
                  post(`process-instances/${key}/incident-resolution`, withCurrentInputs ? { withCurrentInputs } : {}),
                )
              }
            >
              {withCurrentInputs ? 'Retry all with current inputs' : `Retry all ${count(incidentCount)}`}
            </Button>
          ))}
      </div>
      {hasHiddenIncident && (
        <p class="reason">A called instance that you do not have permission to view has an incident.</p>
      )}
      {!rows.length && !hasHiddenIncident && <Empty title="Nothing">The instance is between elements.</Empty>}
      <ul class="now-list">
        {rows.map(({ element, incidents, reasons }) => (
          <li key={element?.elementInstanceKey ?? key}>
            <div class="now-title">
              {element ? (
                <a href={changed(address, { element: element.elementInstanceKey })}>
                  {labelOf(element)}
                  {element.type === 'MULTI_INSTANCE_BODY' && ' (all items)'}
                </a>
              ) : (
                <strong>The whole process</strong>
              )}
              <span class="quiet number">for {durationOf(element ?? instance, past, nowMs)}</span>
            </div>
            {element && items.get(element.elementInstanceKey) && (
              <p class="instance-item">{items.get(element.elementInstanceKey)}</p>
            )}
            {incidents.map((incident) =>
              shown.some((one) => one.incidentKey === incident.incidentKey) ? (
                <p key={incident.incidentKey} class="reason">
                  The incident is shown above.
                </p>
              ) : (
                <IncidentBox key={incident.incidentKey} incident={incident} standing={standing} />
              ),
            )}
            {reasons.map((reason, at) => (
              <div class="reason" key={at}>
                <p class="user-text instance-clamped">{sentenceOf(reason, model?.nodes, nowMs)}</p>
                <div class="row-actions">
                  <Actions reason={reason} processId={processId} obstacle={obstacle} />
                </div>
              </div>
            ))}
            {!incidents.length && !reasons.length && (
              <p class="reason">{past && element ? `${words(element.type)}, running` : 'In progress'}</p>
            )}
          </li>
        ))}
        {incidentCount > waits.incidents.length && (
          <li>
            <a href={changed(address, { show: null, state: 'incident' })}>
              And {counted(incidentCount - waits.incidents.length, 'more incident')}
            </a>
          </li>
        )}
        {unlisted.map(({ elementId, more }) => (
          <li key={elementId}>
            <a href={changed(address, { show: null, state: 'active' })}>
              And {count(more)} more of {nameIn(model, elementId)}
            </a>
          </li>
        ))}
      </ul>
    </section>
  );
}

interface ActionsProps {
  reason: WaitReason;
  processId: string;
  obstacle: string | undefined;
}

function Actions({ reason, processId, obstacle }: ActionsProps) {
  const { job, messageSubscription, timer, userTask, childInstance } = reason;
  if (job)
    return (
      <>
        <Button
          kind="plain"
          disabled={
            lacks(UPDATE_INSTANCE, processId) ??
            obstacle ??
            (job.nextRetryTime ? 'The job is waiting for its retry backoff. Click “Retry now” first.' : undefined)
          }
          onClick={() => show(<CompleteJob job={job} />)}
        >
          Complete manually
        </Button>
        <JobTries job={job} processId={processId} obstacle={obstacle} />
        {job.type === USER_TASK_JOB ? (
          <OpenTask taskKey={job.jobKey} />
        ) : (
          mayOpen('workers') && (
            <a class="button plain" href={to('workers', { type: job.type })}>
              Workers
            </a>
          )
        )}
      </>
    );
  if (messageSubscription)
    return (
      <Button
        kind="plain"
        disabled={lacks(PUBLISH_MESSAGE, messageSubscription.messageName) ?? obstacle}
        onClick={() => show(<SendMessage subscription={messageSubscription} />)}
      >
        Send this message
      </Button>
    );
  if (timer) return <TimerActions timer={timer} />;
  if (userTask) return <OpenTask taskKey={userTask.userTaskKey} />;
  if (!childInstance) return null;
  return (
    <a class="button plain" href={to(['instance', childInstance.processInstanceKey])}>
      Open called instance
    </a>
  );
}

const OpenTask = ({ taskKey }: { taskKey: string }) =>
  mayOpen('tasks') && (
    <a class="button plain" href={to('tasks', { task: taskKey, who: 'all' })}>
      Open task
    </a>
  );
