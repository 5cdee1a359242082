// The value of one variable, to be edited.
import './variables.css';
import { CANNOT_REPLACE } from '../app/masks';
import { Field } from '../ui/Field';
import { type Draft, judge } from './values';

export const VALUE_HINT = 'JSON, such as 20, true or {"city": "Bern"}, or plain text.';

const MASKED_HINTS = {
  replaceable: 'This value is masked for you. Your input replaces the entire value.',
  locked: CANNOT_REPLACE,
};

export interface ValueFieldProps {
  label: string;
  draft: Draft;
  onChange: (draft: Draft) => void;
  /** Whether the user has tried to save. Until then nothing is held against what is typed. */
  isChecked: boolean;
  hint?: string;
  leastRows?: number;
  /** The value is masked: the field is empty, and what is typed replaces all of it. */
  masked?: 'replaceable' | 'locked';
}

export function ValueField({ label, draft, onChange, isChecked, hint, leastRows = 1, masked }: ValueFieldProps) {
  const { fault, becomes } = isChecked ? judge(draft) : { fault: undefined, becomes: undefined };
  return (
    <div class="value-field">
      <Field label={label} hint={masked ? MASKED_HINTS[masked] : hint} error={fault}>
        <textarea
          class="mono"
          spellcheck={false}
          placeholder={masked && 'Hidden'}
          disabled={masked === 'locked'}
          rows={Math.min(16, Math.max(leastRows, draft.text.split('\n').length))}
          value={draft.text}
          onInput={({ currentTarget }) => onChange({ ...draft, text: currentTarget.value })}
        />
      </Field>
      {becomes && (
        <Field inline label={`Change the type from ${draft.former} to ${becomes}`}>
          <input
            type="checkbox"
            checked={draft.agreed === becomes}
            onChange={({ currentTarget }) =>
              onChange({ ...draft, agreed: currentTarget.checked ? becomes : undefined })
            }
          />
        </Field>
      )}
    </div>
  );
}

/** Puts the cursor on a fault. */
export function pointAt(field: Element | null | undefined, offset?: number) {
  if (!(field instanceof HTMLTextAreaElement || field instanceof HTMLInputElement)) return;
  field.focus();
  if (offset !== undefined) field.setSelectionRange(offset, offset + 1);
}
