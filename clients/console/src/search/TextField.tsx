// A text field of the filter bar, with its label inside its border.
import type { ComponentChildren, InputHTMLAttributes } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';

export interface TextFieldProps extends Pick<InputHTMLAttributes, 'name' | 'placeholder' | 'title' | 'onChange'> {
  label: string;
  /** The value in the address. What the user has typed is replaced only when this changes. */
  value: string;
  /** After the field. */
  children?: ComponentChildren;
}

export function TextField({ label, value, children, ...rest }: TextFieldProps) {
  const input = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => void (input.current!.value = value), [value]);
  return (
    <div class={`filter-field ${value ? 'is-set' : ''}`}>
      <label>
        <span>{label}</span>
        <input ref={input} autocomplete="off" spellcheck={false} {...rest} />
      </label>
      {children}
    </div>
  );
}
