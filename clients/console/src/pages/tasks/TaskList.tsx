// The tasks of a page: as a table where there is room, else one below the other.
import { useEffect, useRef } from 'preact/hooks';
import { changed, useAddress } from '../../app/address';
import { hasDraft } from '../../app/drafts';
import { useNow } from '../../app/live';
import { withoutOverrides } from '../../i18n/direction';
import { t } from '../../i18n/strings';
import { when } from '../../ui/format';
import { Table } from '../../ui/Table';
import { Time } from '../../ui/Time';
import { useUserNames } from '../../ui/UserName';
import { hasEnded } from './filter';
import { me } from './identity';
import type { Row } from './inbox';
import type { Selection } from './selection';
import { hasSummary, Summary } from './Summary';
import { draftSubject, dueIn, isLate, isOpen, nameOf, placeOf, whose } from './task';

const USUAL_PRIORITY = 50;

interface Props {
  rows: Row[];
  /** Names of variables. */
  columns: string[];
  /** Without it, the rows have no checkboxes. */
  selection?: Selection;
}

const valueOf = (task: Row, name: string) =>
  task.shown.has(name) ? withoutOverrides(task.shown.get(name)!) : undefined;

const Marks = ({ task }: { task: Row }) => (
  <>
    {task.isSuspended && <span class="state paused">{t.inbox.suspended}</span>}{' '}
    {task.postponedUntil && <span class="inbox-mark plain">{t.postponement.mark(when(task.postponedUntil))}</span>}{' '}
    {isOpen(task) && hasDraft(me(), draftSubject(task)) && <span class="inbox-mark">{t.inbox.draft}</span>}{' '}
    {task.hasUnknownCandidates && <span class="inbox-mark">{t.inbox.unknownCandidates}</span>}
    {task.hasUnknownAssignee && <span class="inbox-mark">{t.inbox.unknownAssignee}</span>}
  </>
);

const Pick = ({ task, selection }: { task: Row; selection: Selection }) => (
  <input
    type="checkbox"
    aria-label={t.selection.one(task.userTaskKey)}
    checked={selection.has(task)}
    onChange={(event) => selection.set([task], event.currentTarget.checked)}
  />
);

function Due({ task, isLabeled }: { task: Row; isLabeled?: boolean }) {
  const now = useNow();
  if (!task.dueDate || !isOpen(task)) return <Time iso={task.dueDate} />;
  const text = dueIn(task, now) || when(task.dueDate);
  return (
    <time dateTime={task.dueDate} class={isLate(task, now) ? 'late' : ''}>
      {isLabeled ? t.inbox.due(text) : text}
    </time>
  );
}

export function TaskTable({ rows, columns, selection }: Props) {
  const address = useAddress();
  const isEnded = hasEnded(address.query);
  const isWhole = rows.every((task) => selection?.has(task));
  const hasIds = rows.some((task) => task.businessId);
  const hasSummaries = rows.some(hasSummary);
  useUserNames();
  return (
    <div class="wide-only">
      <Table label={t.inbox.title}>
        <thead>
          <tr>
            {selection && (
              <th class="pick">
                <input
                  type="checkbox"
                  aria-label={t.selection.page}
                  checked={isWhole}
                  onChange={() => selection.set(rows, !isWhole)}
                />
              </th>
            )}
            <th>{t.field.task}</th>
            {hasSummaries && <th>{t.field.summary}</th>}
            <th>{t.field.process}</th>
            {hasIds && <th>{t.field.businessId}</th>}
            {columns.map((name) => (
              <th key={name}>{name}</th>
            ))}
            <th>{t.field.whose}</th>
            <th class="number">{t.field.priority}</th>
            <th>{t.field.due}</th>
            <th>{isEnded ? t.field.ended : t.field.created}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map((task) => (
            <tr key={task.userTaskKey}>
              {selection && (
                <td class="pick">
                  <Pick task={task} selection={selection} />
                </td>
              )}
              <td class="main">
                <a href={changed(address, { task: task.userTaskKey })}>{nameOf(task)}</a> <Marks task={task} />
              </td>
              {hasSummaries && (
                <td class="inbox-cell inbox-summary">
                  <Summary task={task} />
                </td>
              )}
              <td class="inbox-cell">{placeOf(task)}</td>
              {hasIds && <td class="inbox-cell">{task.businessId}</td>}
              {columns.map((name) => (
                <td key={name} class="inbox-cell" title={valueOf(task, name)}>
                  {valueOf(task, name) ?? <span class="quiet">–</span>}
                </td>
              ))}
              <td
                class={`inbox-cell ${task.assignee || task.completedBy ? '' : 'quiet'}`}
                title={task.completedBy ?? task.assignee ?? undefined}
              >
                {whose(task)}
              </td>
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

export function TaskList({ rows, columns, selection, class: more }: Props & { class: string }) {
  const address = useAddress();
  const list = useRef<HTMLUListElement>(null);
  useUserNames();
  useEffect(() => {
    const item = list.current?.querySelector<HTMLElement>('[aria-current]');
    item?.scrollIntoView({ block: 'nearest' });
  }, [address.query.get('task')]);
  return (
    <ul ref={list} class={`task-list card ${more}`} aria-label={t.inbox.title}>
      {rows.map((task) => (
        <li key={task.userTaskKey}>
          {selection && <Pick task={task} selection={selection} />}
          <a
            class="task-item"
            href={changed(address, { task: task.userTaskKey })}
            aria-current={address.query.get('task') === task.userTaskKey ? 'true' : undefined}
          >
            <span class="task-title">
              <strong>{nameOf(task)}</strong>
              <Marks task={task} />
              {task.priority !== USUAL_PRIORITY && (
                <span class="inbox-mark plain">
                  {t.field.priority} {task.priority}
                </span>
              )}
            </span>
            {hasSummary(task) && (
              <span class="inbox-line">
                <Summary task={task} />
              </span>
            )}
            <span class="quiet inbox-line">{[placeOf(task), task.businessId].filter(Boolean).join(' · ')}</span>
            {columns
              .filter((name) => task.shown.has(name))
              .map((name) => (
                <span key={name} class="inbox-line">
                  <span class="quiet">{name}</span> {valueOf(task, name)}
                </span>
              ))}
            <span class="task-line">
              <span class="inbox-line">{whose(task)}</span>
              {task.dueDate && isOpen(task) ? (
                <Due task={task} isLabeled />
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
