// What a task is about, as its model defines it.
import type { Task } from '../../api/types';
import { NO_MASKS } from '../../app/masks';
import { withoutOverrides } from '../../i18n/direction';
import { t } from '../../i18n/strings';

export const hasSummary = (task: Task) => !!(task.summary ?? task.summaryError);

export function Summary({ task: { summary, summaryError } }: { task: Task }) {
  if (summary === NO_MASKS.mask) return <span class="quiet">{t.summary.masked}</span>;
  if (!summary) return summaryError ? <span class="quiet">{t.summary.failed}</span> : null;
  const text = withoutOverrides(summary);
  return (
    <span title={text}>
      {summaryError && <span class="quiet">{t.summary.outdated} </span>}
      {text}
    </span>
  );
}
