// What can be done to timers: fire them, change their dates, and pause those that start a process.
import { useState } from 'preact/hooks';
import { post } from '../../api/client';
import type { ChangePreview, CreatedBatchOperation, Timer } from '../../api/types';
import { useCommand } from '../../app/command';
import { createBatch, MODIFY_INSTANCE, SUSPEND_INSTANCE } from '../../app/needs';
import { lacks } from '../../app/user';
import { FilterReading } from '../../search/FilterReading';
import { Button } from '../../ui/Button';
import { Dialog, show } from '../../ui/Dialog';
import { DURATION_HINT, isoDuration } from '../../ui/duration';
import { Field } from '../../ui/Field';
import { counted } from '../../ui/format';
import { follow } from '../instances/batch';
import { TIME_INPUT, toField, typedTime } from '../tasks/times';

/** One timer, or those of a filter with their number. */
type Target = { timer: Timer } | { filter: object; expectedCount: number };

async function send(target: Target, path: string, body: object) {
  if ('timer' in target) await post(`timers/${target.timer.timerKey}/${path}`, body);
  else follow(await post<CreatedBatchOperation>(`timers/${path}`, { ...target, ...body }));
}

const nameOf = (target: Target) =>
  'timer' in target
    ? `“${target.timer.elementName ?? target.timer.elementId}”`
    : counted(target.expectedCount, 'timer');

function Fire({ target }: { target: Target }) {
  return (
    <Dialog
      title={`Fire ${nameOf(target)}`}
      confirm="Fire"
      done={'timer' in target ? 'Timer fired' : 'Batch operation started'}
      danger
      onConfirm={() => send(target, 'trigger', {})}
    >
      <p>
        The process continues or starts as if the timer were due. A cycle uses one repetition and keeps its next due
        date.
      </p>
      {'filter' in target && <FilterReading filter={target.filter} />}
    </Dialog>
  );
}

function Reschedule({ target }: { target: Target }) {
  const [how, setHow] = useState('date');
  function change(form: HTMLFormElement) {
    const { date, duration } = Object.fromEntries(new FormData(form)) as Record<string, string>;
    if (how === 'date') return send(target, 'rescheduling', { dueDate: typedTime(date ?? '') });
    return send(target, 'rescheduling', {
      shiftBy: `${how === 'earlier' ? '-' : ''}${isoDuration('Duration', duration ?? '')}`,
    });
  }
  return (
    <Dialog
      title={`Change the date of ${nameOf(target)}`}
      confirm="Change"
      done={'timer' in target ? 'Due date changed' : 'Batch operation started'}
      onConfirm={change}
    >
      <p>A timer set to a past date fires immediately. A cycle keeps its later dates.</p>
      {'filter' in target && <FilterReading filter={target.filter} />}
      <Field label="Due">
        <select value={how} onChange={(event) => setHow(event.currentTarget.value)}>
          <option value="date">At a new date</option>
          <option value="later">Later by</option>
          <option value="earlier">Earlier by</option>
        </select>
      </Field>
      {how === 'date' ? (
        <Field key="date" label="New date">
          <input
            {...TIME_INPUT}
            name="date"
            required
            defaultValue={'timer' in target ? toField(target.timer.dueDate) : ''}
          />
        </Field>
      ) : (
        <Field key="duration" label="Duration" hint={DURATION_HINT}>
          <input name="duration" required autocomplete="off" />
        </Field>
      )}
    </Dialog>
  );
}

function Pause({ timer: { processDefinitionId, tenantId } }: { timer: Timer }) {
  return (
    <Dialog
      title={`Pause the start timers of “${processDefinitionId}”`}
      confirm="Pause"
      done="Start timers paused"
      onConfirm={() => post('start-timers/suspension', { processDefinitionId, tenantId })}
    >
      <p>
        Timers will not start this process, including new versions, until you resume them. Running instances continue.
      </p>
    </Dialog>
  );
}

function Resume({ timer: { processDefinitionId, tenantId } }: { timer: Timer }) {
  return (
    <Dialog
      title={`Resume the start timers of “${processDefinitionId}”`}
      confirm="Resume"
      done="Start timers resumed"
      onConfirm={(form) =>
        post('start-timers/resumption', { processDefinitionId, tenantId, catchUp: new FormData(form).has('catchUp') })
      }
    >
      <Field label="Start once for missed dates" hint="Otherwise they are skipped." inline>
        <input type="checkbox" name="catchUp" />
      </Field>
    </Dialog>
  );
}

export function TimerActions({ timer }: { timer: Timer }) {
  const { processDefinitionId: processId, isSuspended } = timer;
  const isStart = timer.type === 'START_EVENT';
  const lack = lacks(MODIFY_INSTANCE, processId);
  return (
    <>
      <Button
        kind="plain"
        disabled={lack ?? (isSuspended && !isStart && 'The instance is suspended. Resume it first.')}
        onClick={() => show(<Fire target={{ timer }} />)}
      >
        Fire now
      </Button>
      <Button kind="plain" disabled={lack} onClick={() => show(<Reschedule target={{ timer }} />)}>
        Change date
      </Button>
      {isStart && (
        <Button
          kind="plain"
          disabled={lacks(SUSPEND_INSTANCE, processId)}
          onClick={() => show(isSuspended ? <Resume timer={timer} /> : <Pause timer={timer} />)}
        >
          {isSuspended ? 'Resume' : 'Pause'}
        </Button>
      )}
    </>
  );
}

/** For all timers that a filter finds. */
export function ManyTimers({ filter }: { filter: object }) {
  const { run, busy } = useCommand();
  const ask = (Question: typeof Fire) =>
    void run('', async () => {
      const { selectedCount } = await post<ChangePreview>('timers/trigger/dry-run', { filter });
      if (!selectedCount) throw new Error('No timer in this list is eligible for this operation.');
      show(<Question target={{ filter, expectedCount: selectedCount }} />);
    });
  const lack = lacks(createBatch('MODIFY_PROCESS_INSTANCE')) ?? lacks(MODIFY_INSTANCE);
  return (
    <div class="actions">
      <Button disabled={lack} busy={busy} onClick={() => ask(Fire)}>
        Fire all
      </Button>
      <Button disabled={lack} busy={busy} onClick={() => ask(Reschedule)}>
        Change all dates
      </Button>
    </div>
  );
}
