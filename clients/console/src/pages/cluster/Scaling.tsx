// The progress of a scaling change.
import type { ClusterScaling } from '../../api/types';
import { count } from '../../ui/format';
import { Table } from '../../ui/Table';
import { Time } from '../../ui/Time';

export const Scaling = ({ change }: { change: ClusterScaling }) => (
  <>
    <div>
      <div class="batch-line">
        <strong>
          {change.isCanceled ? 'Canceling change' : 'Change'} {change.changeId}
        </strong>
        <progress max={change.totalSteps} value={change.completedSteps} aria-label="Progress" />
        <span>
          {count(change.completedSteps)} of {count(change.totalSteps)} steps done
        </span>
        <span class="quiet">
          Last progress <Time iso={change.updatedAt} />
        </span>
      </div>
    </div>
    <Table label="Running steps">
      <thead>
        <tr>
          <th>Running steps</th>
        </tr>
      </thead>
      <tbody>
        {change.runningSteps.map((step) => (
          <tr key={step}>
            <td class="mono">{step}</td>
          </tr>
        ))}
      </tbody>
    </Table>
    <p class="hint">
      <code>skep cluster progress</code> shows what the steps are waiting for.
    </p>
  </>
);
