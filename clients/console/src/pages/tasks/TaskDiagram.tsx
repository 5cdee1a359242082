// Where a task is in its process. The diagram is loaded only when the user opens it.
import { useState } from 'preact/hooks';
import { get } from '../../api/client';
import type { Task, TaskDiagram as Drawing } from '../../api/types';
import { useLive } from '../../app/live';
import { Diagram } from '../../diagram/Diagram';
import { t } from '../../i18n/strings';
import { Empty, Loading } from '../../ui/Empty';

export function TaskDiagram({ task }: { task: Task }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details class="task-variables" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{t.diagram.title}</summary>
      {isOpen && <Drawn task={task} />}
    </details>
  );
}

function Drawn({ task }: { task: Task }) {
  const { data, error } = useLive(
    (signal) => get<Drawing>(`tasks/${task.userTaskKey}/diagram`, signal),
    [task.processDefinitionKey],
    { concerns: () => false },
  );
  if (!data) return error ? null : <Loading />;
  if (!data.xml) return <Empty title={t.diagram.gone} />;
  return (
    <Diagram xml={data.xml} processId={task.processDefinitionId} selected={task.elementId} label={t.diagram.title} />
  );
}
