// The audit log entries of a task. They are loaded only when the user opens the section.
import { useState } from 'preact/hooks';
import { to } from '../app/address';
import { t } from '../i18n/strings';
import { RecentEntries } from './RecentEntries';

export function TaskEntries({ taskKey }: { taskKey: string }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details class="audit-of-task" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{t.audit.title}</summary>
      {isOpen && <RecentEntries source={`user-tasks/${taskKey}/audit-logs`} all={to('audit', { key: taskKey })} />}
    </details>
  );
}
