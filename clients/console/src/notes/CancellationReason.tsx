// Why an instance is canceled: the field that asks for it, and the line that shows it.
import './notes.css';
import { Field } from '../ui/Field';
import { UserName } from '../ui/UserName';
import { MOST_CHARACTERS, useNotes } from './reading';

export const ReasonField = () => (
  <Field label="Reason (optional)" hint="It is shown with the canceled instance">
    <textarea name="reason" rows={2} maxLength={MOST_CHARACTERS} />
  </Field>
);

/** What the form's `ReasonField` adds to the request. Nothing if it is empty. */
export function reasonIn(form: HTMLFormElement) {
  const reason = String(new FormData(form).get('reason') ?? '').trim();
  return reason ? { reason } : {};
}

/** An entry for the list of facts of a canceled instance. */
export function CancellationReason({ instanceKey }: { instanceKey: string }) {
  const reason = useNotes(instanceKey, 'notes', { processInstanceKey: instanceKey, type: 'CANCELLATION' })?.at(-1);
  if (!reason) return null;
  return (
    <div class="cancellation-reason">
      <dt>
        {reason.author ? (
          <>
            Canceled by <UserName id={reason.author} name={reason.authorName} />:
          </>
        ) : (
          'Reason:'
        )}
      </dt>
      <dd class="user-text">{reason.text}</dd>
    </div>
  );
}
