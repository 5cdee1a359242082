// Variables as one JSON object, in a dialogue.
import { Field } from '../ui/Field';
import { pointAt } from './ValueField';
import { BrokenJson, parseVariables } from './values';

export const VariablesField = ({ initial = '{}', label = 'Variables' }: { initial?: string; label?: string }) => (
  <Field label={label} hint='A JSON object, such as {"amount": 20}'>
    <textarea name="variables" class="mono" rows={5} spellcheck={false} defaultValue={initial} />
  </Field>
);

/** What the form's `VariablesField` has. Throws if it is broken, with the cursor on the place. */
export function variablesIn(form: HTMLFormElement) {
  const field = form.elements.namedItem('variables') as HTMLTextAreaElement;
  try {
    return parseVariables(field.value);
  } catch (error) {
    if (error instanceof BrokenJson) pointAt(field, error.offset);
    throw error;
  }
}
