// One task: what it is about, who has it, and the work on it.
import { type ComponentChildren, Fragment } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import type { Task } from '../../api/types';
import { changed, to, useAddress } from '../../app/address';
import { mayOpen } from '../../app/entrance';
import { useNow } from '../../app/live';
import { READ_INSTANCE } from '../../app/needs';
import { goesByRoles, may, user } from '../../app/user';
import { TaskEntries } from '../../audit/TaskEntries';
import { keepFilesWith } from '../../form/files';
import { t } from '../../i18n/strings';
import { useNoteDraft } from '../../notes/draft';
import { notesPath, TaskNotes } from '../../notes/TaskNotes';
import { Loading } from '../../ui/Empty';
import type { StateKind } from '../../ui/State';
import { Time } from '../../ui/Time';
import { UserName, useUserNames } from '../../ui/UserName';
import { useContents } from './contents';
import { Documentation } from './Documentation';
import { me } from './identity';
import { Outcome } from './Outcome';
import { PostponedNote } from './Postponement';
import { hasSummary, Summary } from './Summary';
import { lacksOn } from './permitted';
import { dueIn, isLate, isOpen, nameOf, placeOf } from './task';
import { TaskActions } from './TaskActions';
import { TaskDiagram } from './TaskDiagram';
import { Unsubmitted } from './Unsubmitted';
import { Work } from './Work';

const STATE_KINDS: Partial<Record<Task['state'], StateKind>> = {
  COMPLETED: 'ended',
  CANCELED: 'canceled',
  FAILED: 'stopped',
};

/** @param next the link to another open task of the list */
export function TaskView({ task, next }: { task: Task; next?: string }) {
  const address = useAddress();
  const { data: contents, error } = useContents(task);
  const heading = useRef<HTMLHeadingElement>(null);
  const hasEnded = !!task.completionDate;
  const note = useNoteDraft(notesPath(task), me());
  useUserNames();
  useLayoutEffect(() => (goesByRoles() ? undefined : keepFilesWith(task.userTaskKey)), [task.userTaskKey]);
  useEffect(() => {
    // The link that led here, or the button that ended the task, may be gone.
    heading.current?.focus({ preventScroll: true });
    window.scrollTo(0, 0);
  }, [hasEnded]);

  return (
    <section class="card task-view" aria-labelledby="task-name">
      <a class="task-back" href={changed(address, { task: null })}>
        <span aria-hidden="true">← </span>
        {t.inbox.back}
      </a>
      <div class="card-head">
        <h2 id="task-name" ref={heading} tabIndex={-1}>
          {nameOf(task)}
        </h2>
        {task.state !== 'CREATED' && (
          <span class={`state ${STATE_KINDS[task.state] ?? 'paused'}`}>{t.task.states[task.state]}</span>
        )}
        {task.isSuspended && <span class="state paused">{t.inbox.suspended}</span>}
        {isOpen(task) && <TaskActions task={task} />}
        {hasEnded && next && (
          <a class="button primary" href={next}>
            {t.task.next}
          </a>
        )}
      </div>
      {hasSummary(task) && (
        <div class="task-summary user-text">
          <Summary task={task} />
          {task.summaryError && <p class="hint">{task.summaryError}</p>}
        </div>
      )}
      <Facts task={task} />
      {task.postponedUntil && <PostponedNote task={task} />}
      {task.hasUnknownCandidates && <p class="problem">{t.task.unknownCandidates}</p>}
      {task.hasUnknownAssignee && <p class="problem">{t.task.unknownAssignee}</p>}
      {contents?.documentation && <Documentation text={contents.documentation} />}
      {hasEnded && <Unsubmitted task={task} note={note} />}
      <TaskNotes task={task} author={me()} mayWork={!lacksOn(task, 'COMPLETE')} draft={note} />
      {!contents && !error && <Loading />}
      {contents && isOpen(task) && <Work task={task} contents={contents} note={note} />}
      {contents && !isOpen(task) && contents.isCompleted === (task.state === 'COMPLETED') && (
        <Outcome contents={contents} />
      )}
      <TaskDiagram task={task} />
      {user().name !== null && <TaskEntries key={task.userTaskKey} taskKey={task.userTaskKey} />}
    </section>
  );
}

const Fact = ({ name, children }: { name: string; children: ComponentChildren }) =>
  children ? (
    <div>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </div>
  ) : null;

function Facts({ task }: { task: Task }) {
  const now = useNow();
  const time = (iso: string | null) => iso && <Time iso={iso} />;
  return (
    <dl class="facts">
      <Fact name={t.field.process}>
        {mayOpen('instance') && may(READ_INSTANCE, task.processDefinitionId) ? (
          <a href={to(['instance', task.processInstanceKey])}>{placeOf(task)}</a>
        ) : (
          placeOf(task)
        )}
      </Fact>
      <Fact name={t.field.businessId}>{task.businessId}</Fact>
      <Fact name={t.field.assignee}>
        {task.assignee ? <UserName id={task.assignee} withLogin /> : t.field.unassigned}
      </Fact>
      <Fact name={t.field.candidateGroups}>{task.candidateGroups.join(', ')}</Fact>
      <Fact name={t.field.candidateUsers}>
        {task.candidateUsers.length > 0 &&
          task.candidateUsers.map((one, index) => (
            <Fragment key={one}>
              {index > 0 && ', '}
              <UserName id={one} />
            </Fragment>
          ))}
      </Fact>
      <Fact name={t.field.created}>{time(task.creationDate)}</Fact>
      <Fact name={t.field.due}>
        {task.dueDate && (
          <span class={isLate(task, now) ? 'late' : ''}>
            {time(task.dueDate)}
            {dueIn(task, now) && ` (${dueIn(task, now)})`}
          </span>
        )}
      </Fact>
      <Fact name={t.field.followUp}>{time(task.followUpDate)}</Fact>
      <Fact name={t.field.priority}>{String(task.priority)}</Fact>
      <Fact name={task.state === 'COMPLETED' ? t.field.completed : t.field.canceled}>{time(task.completionDate)}</Fact>
      <Fact name={t.field.completedBy}>
        {task.state === 'COMPLETED' &&
          (task.completedBy ? <UserName id={task.completedBy} withLogin /> : t.field.unknown)}
      </Fact>
    </dl>
  );
}
