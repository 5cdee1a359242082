// What the user had entered in a task that has ended without it. It stays until they discard it.
import { useEffect, useState } from 'preact/hooks';
import type { Task } from '../../api/types';
import { draftOf, removeDraft } from '../../app/drafts';
import { t } from '../../i18n/strings';
import type { NoteDraft } from '../../notes/draft';
import { Button } from '../../ui/Button';
import { DiscardQuestion } from '../../ui/Discard';
import { me } from './identity';
import { VariableList } from './Outcome';
import { draftSubject } from './task';
import type { Typed } from './Work';

function valuesOf({ form, edits }: Typed) {
  const rows = [
    ...Object.entries(edits?.changed ?? {}),
    ...(edits?.added ?? []).map((one) => [one.name, one] as const),
  ];
  return form ?? Object.fromEntries(rows.map(([name, { text }]) => [name, text]));
}

export function Unsubmitted({ task, note }: { task: Task; note: NoteDraft }) {
  const [isAsking, setAsking] = useState(false);
  const dropValues = () => removeDraft(me(), draftSubject(task));
  // The user has submitted them from another tab.
  const isOwn = task.completedBy === me();
  useEffect(() => void (isOwn && dropValues()), [isOwn]);
  const values = isOwn ? {} : valuesOf(draftOf<Typed>(me(), draftSubject(task))?.content ?? {});
  const [hasValues, text] = [Object.keys(values).length > 0, note.text?.trim()];
  if (!hasValues && !text) return null;
  function discard() {
    dropValues();
    note.setText(undefined);
  }
  return (
    <div class="task-unsubmitted">
      <div class="task-locked">
        <span>{t.task.notSubmitted}</span>
        <Button onClick={() => setAsking(true)}>{t.task.discardDraft}</Button>
      </div>
      {text && <p class="user-text">{text}</p>}
      {hasValues && <VariableList title={t.inbox.draft} variables={values} isOpen />}
      {isAsking && <DiscardQuestion onDiscard={discard} onClose={() => setAsking(false)} />}
    </div>
  );
}
