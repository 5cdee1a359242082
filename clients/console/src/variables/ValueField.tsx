// The value of one variable, to be edited.
import './variables.css';
import { t } from '../i18n/strings';
import { Field } from '../ui/Field';
import { type Draft, judge } from './values';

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
  const maskedHints = { replaceable: t.variables.replaces, locked: t.variables.cannotReplace };
  return (
    <div class="value-field">
      <Field label={label} hint={masked ? maskedHints[masked] : hint} error={fault}>
        <textarea
          class="mono"
          spellcheck={false}
          placeholder={masked && t.form.hidden}
          disabled={masked === 'locked'}
          rows={Math.min(16, Math.max(leastRows, draft.text.split('\n').length))}
          value={draft.text}
          onInput={({ currentTarget }) => onChange({ ...draft, text: currentTarget.value })}
        />
      </Field>
      {becomes && (
        <Field
          inline
          label={t.variables.changeType(t.variables.types[draft.former ?? 'null'], t.variables.types[becomes])}
        >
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
