// One task: what it is about, who has it, and the work on it.
import type { ComponentChildren } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import type { Task } from '../../api/types';
import { changed, to, useAddress } from '../../app/address';
import { removeDraft } from '../../app/drafts';
import { mayOpen } from '../../app/entrance';
import { useNow } from '../../app/live';
import { READ_INSTANCE } from '../../app/needs';
import { goesByRoles, may, user } from '../../app/user';
import { TaskEntries } from '../../audit/TaskEntries';
import { keepFilesWith } from '../../form/files';
import { Loading } from '../../ui/Empty';
import { State } from '../../ui/State';
import { Time } from '../../ui/Time';
import { useContents } from './contents';
import { me } from './identity';
import { Outcome } from './Outcome';
import { draftSubject, dueIn, isLate, isOpen, nameOf, placeOf } from './task';
import { TaskActions } from './TaskActions';
import { Work } from './Work';

/** @param next the link to another open task of the list */
export function TaskView({ task, next }: { task: Task; next?: string }) {
  const address = useAddress();
  const { data: contents, error } = useContents(task);
  const heading = useRef<HTMLHeadingElement>(null);
  const hasEnded = !!task.completionDate;
  useLayoutEffect(() => (goesByRoles() ? undefined : keepFilesWith(task.userTaskKey)), [task.userTaskKey]);
  useEffect(() => {
    // The link that led here, or the button that ended the task, may be gone.
    heading.current?.focus({ preventScroll: true });
    window.scrollTo(0, 0);
    if (hasEnded) removeDraft(me(), draftSubject(task));
  }, [hasEnded]);

  return (
    <section class="card task-view" aria-labelledby="task-name">
      <a class="task-back" href={changed(address, { task: null })}>
        <span aria-hidden="true">← </span>Back to the list
      </a>
      <div class="card-head">
        <h2 id="task-name" ref={heading} tabIndex={-1}>
          {nameOf(task)}
        </h2>
        {task.state !== 'CREATED' && <State state={task.state} kind={hasEnded ? undefined : 'paused'} />}
        {task.isSuspended && <State state="SUSPENDED" />}
        {isOpen(task) && <TaskActions task={task} />}
        {hasEnded && next && (
          <a class="button primary" href={next}>
            Next task
          </a>
        )}
      </div>
      <Facts task={task} />
      {task.hasUnknownCandidates && (
        <p class="problem">
          None of the candidates is a known user or group, so this task is in no user’s list. A group name counts only
          if exactly one group had it when the task was created. Assign the task, or create a user or group with the ID
          shown above.
        </p>
      )}
      {contents?.documentation && <p class="task-documentation user-text">{contents.documentation}</p>}
      {!contents && !error && <Loading />}
      {contents && isOpen(task) && <Work task={task} contents={contents} />}
      {contents && !isOpen(task) && contents.isCompleted === (task.state === 'COMPLETED') && (
        <Outcome contents={contents} />
      )}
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
      <Fact name="Process">
        {mayOpen('instance') && may(READ_INSTANCE, task.processDefinitionId) ? (
          <a href={to(['instance', task.processInstanceKey])}>{placeOf(task)}</a>
        ) : (
          placeOf(task)
        )}
      </Fact>
      <Fact name="Business ID">{task.businessId}</Fact>
      <Fact name="Assignee">{task.assignee ?? 'Unassigned'}</Fact>
      <Fact name="Candidate groups">{task.candidateGroups.join(', ')}</Fact>
      <Fact name="Candidate users">{task.candidateUsers.join(', ')}</Fact>
      <Fact name="Created">{time(task.creationDate)}</Fact>
      <Fact name="Due">
        {task.dueDate && (
          <span class={isLate(task, now) ? 'late' : ''}>
            {time(task.dueDate)}
            {dueIn(task, now) && ` (${dueIn(task, now)})`}
          </span>
        )}
      </Fact>
      <Fact name="Follow-up">{time(task.followUpDate)}</Fact>
      <Fact name="Priority">{String(task.priority)}</Fact>
      <Fact name={task.state === 'COMPLETED' ? 'Completed' : 'Canceled'}>{time(task.completionDate)}</Fact>
      <Fact name="Completed by">{task.state === 'COMPLETED' && (task.completedBy ?? 'Unknown')}</Fact>
    </dl>
  );
}
