// Asks before a task is completed with other values than the user has seen.
import { t } from '../../i18n/strings';
import { Dialog } from '../../ui/Dialog';
import { Table } from '../../ui/Table';
import { type Change, excerptsOf } from './changes';

export interface ChangedValuesProps {
  changes: Change[];
  /** Whether the attempt that found the changes is still running. Until it ends, a second one would be dropped. */
  busy: boolean;
  onConfirm: () => void;
  onClose: () => void;
}

export const ChangedValues = ({ changes, busy, onConfirm, onClose }: ChangedValuesProps) => (
  <Dialog title={t.changes.title} confirm={t.changes.confirm} disabled={busy} onConfirm={onConfirm} onClose={onClose}>
    <p>{t.changes.text}</p>
    <Table label={t.changes.list} class="list task-changes">
      <thead>
        <tr>
          <th>{t.changes.variable}</th>
          <th>{t.changes.before}</th>
          <th>{t.changes.now}</th>
        </tr>
      </thead>
      <tbody>
        {changes
          .map((change) => ({ ...change, ...excerptsOf(change) }))
          .map(({ name, before, now, isEntered }) => (
            <tr key={name}>
              <td class="user-text">{name}</td>
              <td class="mono user-text">{before}</td>
              <td class="user-text">
                <span class="mono">{now}</span>
                {isEntered && <div class="hint">{t.changes.replaced}</div>}
              </td>
            </tr>
          ))}
      </tbody>
    </Table>
  </Dialog>
);
