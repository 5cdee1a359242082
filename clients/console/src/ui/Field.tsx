import { cloneElement, type ComponentChildren, isValidElement } from 'preact';
import { useId } from 'preact/hooks';

export interface FieldProps {
  label: ComponentChildren;
  /** The control. */
  children: ComponentChildren;
  hint?: ComponentChildren;
  /** What is wrong with the value. */
  error?: string | null;
  /** The label stands behind the control, as for a checkbox. */
  inline?: boolean;
  class?: string;
}

/** A control with its label. */
export function Field({ label, children, hint, error, inline, class: more = '' }: FieldProps) {
  const id = useId();
  const described = {
    ...(hint || error ? { 'aria-describedby': `${id}-${error ? 'error' : 'hint'}` } : {}),
    ...(error ? { 'aria-invalid': true } : {}),
    'aria-labelledby': id,
  };
  return (
    <div class={`field ${inline ? 'inline' : ''} ${more}`}>
      <label>
        <span class="field-name" id={id}>
          {label}
        </span>
        {isValidElement(children) ? cloneElement(children, described) : children}
      </label>
      {hint && (
        <span class="hint" id={`${id}-hint`}>
          {hint}
        </span>
      )}
      {error && (
        <span class="hint wrong user-text" id={`${id}-error`} role="alert">
          {error}
        </span>
      )}
    </div>
  );
}
