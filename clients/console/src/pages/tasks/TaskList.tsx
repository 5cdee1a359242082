// The tasks of a page: as a table where there is room, else one below the other.
import { useEffect, useRef } from 'preact/hooks';
import { changed, useAddress } from '../../app/address';
import { hasDraft } from '../../app/drafts';
import { useNow } from '../../app/live';
import { when } from '../../ui/format';
import { State } from '../../ui/State';
import { Table } from '../../ui/Table';
import { Time } from '../../ui/Time';
import { hasEnded } from './filter';
import { me } from './identity';
import type { Row } from './inbox';
import { draftSubject, dueIn, isLate, isOpen, nameOf, placeOf, whose } from './task';

const USUAL_PRIORITY = 50;

interface Props {
  rows: Row[];
  /** Names of variables. */
  columns: string[];
}

const DraftMark = ({ task }: { task: Row }) =>
  isOpen(task) && hasDraft(me(), draftSubject(task)) ? <span class="inbox-mark">Draft</span> : null;

function Due({ task, before = '' }: { task: Row; before?: string }) {
  const now = useNow();
  if (!task.dueDate || !isOpen(task)) return <Time iso={task.dueDate} />;
  return (
    <time dateTime={task.dueDate} class={isLate(task, now) ? 'late' : ''}>
      {before}
      {dueIn(task, now) || when(task.dueDate)}
    </time>
  );
}

export function TaskTable({ rows, columns }: Props) {
  const address = useAddress();
  const isEnded = hasEnded(address.query);
  const hasIds = rows.some((task) => task.businessId);
  return (
    <div class="wide-only">
      <Table label="Tasks">
        <thead>
          <tr>
            <th>Task</th>
            <th>Process</th>
            {hasIds && <th>Business ID</th>}
            {columns.map((name) => (
              <th key={name}>{name}</th>
            ))}
            <th>Assignee or candidates</th>
            <th class="number">Priority</th>
            <th>Due</th>
            <th>{isEnded ? 'Ended' : 'Created'}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map((task) => (
            <tr key={task.userTaskKey}>
              <td class="main">
                <a href={changed(address, { task: task.userTaskKey })}>{nameOf(task)}</a> <DraftMark task={task} />{' '}
                <UnknownMark task={task} /> {task.isSuspended && <State state="SUSPENDED" />}
              </td>
              <td class="inbox-cell">{placeOf(task)}</td>
              {hasIds && <td class="inbox-cell">{task.businessId}</td>}
              {columns.map((name) => (
                <td key={name} class="inbox-cell" title={task.shown.get(name)}>
                  {task.shown.get(name) ?? <span class="quiet">–</span>}
                </td>
              ))}
              <td class={`inbox-cell ${task.assignee || task.completedBy ? '' : 'quiet'}`}>{whose(task)}</td>
              <td class="number">{task.priority}</td>
              <td>
                <Due task={task} />
              </td>
              <td>
                <Time iso={isEnded ? task.completionDate : task.creationDate} />
              </td>
            </tr>
          ))}
        </tbody>
      </Table>
    </div>
  );
}

const UnknownMark = ({ task }: { task: Row }) =>
  task.hasUnknownCandidates ? <span class="inbox-mark">Unknown candidates</span> : null;

export function TaskList({ rows, columns, class: more }: Props & { class: string }) {
  const address = useAddress();
  const list = useRef<HTMLUListElement>(null);
  useEffect(() => {
    const item = list.current?.querySelector<HTMLElement>('[aria-current]');
    item?.scrollIntoView({ block: 'nearest' });
  }, [address.query.get('task')]);
  return (
    <ul ref={list} class={`task-list card ${more}`} aria-label="Tasks">
      {rows.map((task) => (
        <li key={task.userTaskKey}>
          <a
            class="task-item"
            href={changed(address, { task: task.userTaskKey })}
            aria-current={address.query.get('task') === task.userTaskKey ? 'true' : undefined}
          >
            <span class="task-title">
              <strong>{nameOf(task)}</strong>
              <DraftMark task={task} />
              <UnknownMark task={task} />
              {task.isSuspended && <State state="SUSPENDED" />}
              {task.priority !== USUAL_PRIORITY && <span class="inbox-mark plain">Priority {task.priority}</span>}
            </span>
            <span class="quiet inbox-line">{[placeOf(task), task.businessId].filter(Boolean).join(' · ')}</span>
            {columns
              .filter((name) => task.shown.has(name))
              .map((name) => (
                <span key={name} class="inbox-line">
                  <span class="quiet">{name}</span> {task.shown.get(name)}
                </span>
              ))}
            <span class="task-line">
              <span class="inbox-line">{whose(task)}</span>
              {task.dueDate && isOpen(task) ? (
                <Due task={task} before="due " />
              ) : (
                <Time iso={task.completionDate ?? task.creationDate} />
              )}
            </span>
          </a>
        </li>
      ))}
    </ul>
  );
}
