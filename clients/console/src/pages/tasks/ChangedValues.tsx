// Asks before a task is completed with other values than the user has seen.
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
  <Dialog
    title="Values have changed"
    confirm="Complete with these values"
    disabled={busy}
    onConfirm={onConfirm}
    onClose={onClose}
  >
    <p>
      These values have changed since you opened the task. The task has not been completed. It now shows the current
      values together with your input.
    </p>
    <Table label="Changed values" class="list task-changes">
      <thead>
        <tr>
          <th>Variable</th>
          <th>Before</th>
          <th>Now</th>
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
                {isEntered && <div class="hint">Your input replaces this value</div>}
              </td>
            </tr>
          ))}
      </tbody>
    </Table>
  </Dialog>
);
