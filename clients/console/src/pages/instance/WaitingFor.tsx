// What an instance is doing: what has stopped, what its elements wait for, and what can be done about it.
import { post } from '../../api/client';
import type { ElementInstance } from '../../api/types';
import { changed, to, useAddress } from '../../app/address';
import { useCommand } from '../../app/command';
import { mayOpen } from '../../app/entrance';
import { useNow } from '../../app/live';
import { PUBLISH_MESSAGE, READ_USER_TASK, READ_WORKERS, REPAIR_INSTANCE, UPDATE_INSTANCE } from '../../app/needs';
import { lacks, may } from '../../app/user';
import { nameIn } from '../../diagram/model';
import { Button } from '../../ui/Button';
import { show } from '../../ui/Dialog';
import { Empty } from '../../ui/Empty';
import { count, counted, lasted } from '../../ui/format';
import { TimerActions } from '../timers/TimerActions';
import { CompleteJob, SendMessage } from './ByHand';
import { IncidentBox } from './IncidentBox';
import { JobHolds } from './JobHolds';
import { JobTries } from './JobTries';
import { isScope } from './lineage';
import { type Reason, reasonsOf, USER_TASK_JOB, type Waiter } from './reasons';
import { obstacleOf, type Standing } from './standing';

export function WaitingFor({ standing }: { standing: Standing }) {
  const { instance, model, counts, active, items, waits, incidentCount } = standing;
  const address = useAddress();
  const nowMs = useNow();
  const { run, busy } = useCommand();
  const key = instance.processInstanceKey;
  const obstacle = obstacleOf(instance);
  const isActive = (id: string) => Boolean(counts.get(id)?.active || counts.get(id)?.incidents);
  const rowOf = (waiter: Waiter, element?: ElementInstance) => {
    const reasons = reasonsOf(waiter, waits, { nodes: model?.nodes ?? new Map(), isActive, nowMs });
    return { element, reasons, isStopped: reasons[0]?.kind === 'incident' };
  };
  const processId = instance.processDefinitionId;
  // A scope waits for what is in it, which is listed itself.
  const rows = [
    ...active.map((one) => rowOf(one, one)),
    rowOf({ elementInstanceKey: key, elementId: instance.processDefinitionId, type: 'PROCESS' }),
  ]
    .filter(({ element, reasons }) => reasons.length || (element && !isScope(element)))
    .sort((a, b) => Number(b.isStopped) - Number(a.isStopped));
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
        </h2>
        {incidentCount > 1 &&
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
      {!rows.length && !hasHiddenIncident && (
        <Empty title="Nothing">
          The instance is between elements, or is waiting at a joining gateway for a token that has not arrived.
        </Empty>
      )}
      {waits.jobs.length > 0 && may(READ_WORKERS) && (
        <JobHolds instance={instance} types={waits.jobs.map((job) => job.type)} />
      )}
      <ul class="now-list">
        {rows.map(({ element, reasons }) => (
          <li key={element?.elementInstanceKey ?? key}>
            <div class="now-title">
              {element ? (
                <a href={changed(address, { element: element.elementInstanceKey })}>
                  {element.elementName || element.elementId}
                  {element.type === 'MULTI_INSTANCE_BODY' && ' (all items)'}
                </a>
              ) : (
                <strong>The whole process</strong>
              )}
              <span class="quiet number">for {lasted((element ?? instance).startDate, null, nowMs)}</span>
            </div>
            {element && items.get(element.elementInstanceKey) && (
              <p class="instance-item">{items.get(element.elementInstanceKey)}</p>
            )}
            {reasons.map((reason, at) =>
              reason.kind === 'incident' ? (
                <IncidentBox
                  key={reason.incident.incidentKey}
                  incident={reason.incident}
                  processId={processId}
                  obstacle={obstacle}
                />
              ) : (
                <div class="reason" key={at}>
                  <p class="user-text instance-clamped">{reason.text}</p>
                  <div class="row-actions">
                    <Actions reason={reason} processId={processId} obstacle={obstacle} />
                  </div>
                </div>
              ),
            )}
            {!reasons.length && (
              <p class="reason">
                {element?.type === 'USER_TASK' && !may(READ_USER_TASK, processId)
                  ? 'A user task that you do not have permission to view.'
                  : 'In progress'}
              </p>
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

function Actions({ reason, processId, obstacle }: { reason: Reason; processId: string; obstacle: string | undefined }) {
  switch (reason.kind) {
    case 'job':
      return (
        <>
          <Button
            kind="plain"
            disabled={
              lacks(UPDATE_INSTANCE, processId) ??
              obstacle ??
              (reason.job.nextRetryTime
                ? 'The job is waiting for its retry backoff. Click “Retry now” first.'
                : undefined)
            }
            onClick={() => show(<CompleteJob job={reason.job} />)}
          >
            Complete manually
          </Button>
          <JobTries job={reason.job} processId={processId} obstacle={obstacle} />
          {reason.job.type === USER_TASK_JOB ? (
            <OpenTask taskKey={reason.job.jobKey} />
          ) : (
            mayOpen('workers') && (
              <a class="button plain" href={to('workers', { type: reason.job.type })}>
                Workers
              </a>
            )
          )}
        </>
      );
    case 'message':
      return (
        <Button
          kind="plain"
          disabled={lacks(PUBLISH_MESSAGE, reason.subscription.messageName) ?? obstacle}
          onClick={() => show(<SendMessage subscription={reason.subscription} />)}
        >
          Send this message
        </Button>
      );
    case 'timer':
      return <TimerActions timer={reason.timer} />;
    case 'task':
      return <OpenTask taskKey={reason.task.userTaskKey} />;
    case 'called':
      return (
        <a class="button plain" href={to(['instance', reason.instance.processInstanceKey])}>
          Open called instance
        </a>
      );
    default:
      return null;
  }
}

const OpenTask = ({ taskKey }: { taskKey: string }) =>
  mayOpen('tasks') && (
    <a class="button plain" href={to('tasks', { task: taskKey, who: 'all' })}>
      Open task
    </a>
  );
