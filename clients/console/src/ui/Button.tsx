import type { ButtonHTMLAttributes } from 'preact';
import { notify } from '../app/notice';

/** Where a button stands in the sources. The build sets it, see build/buttons.js. */
export interface Marked {
  'data-at'?: string;
}

export interface ButtonProps
  extends Marked, Omit<ButtonHTMLAttributes<HTMLButtonElement>, 'disabled' | 'class' | 'onClick' | 'title'> {
  kind?: 'primary' | 'danger' | 'plain' | 'key';
  class?: string;
  title?: string;
  /** A string gives the reason. The button then remains focusable, and a click shows the reason. */
  disabled?: boolean | string | null;
  /** Takes no click, and keeps the focus. */
  busy?: boolean;
  pressed?: boolean;
  onClick?: (event: MouseEvent) => unknown;
}

export function Button({
  kind,
  class: more,
  title,
  disabled,
  busy,
  pressed,
  onClick,
  'data-at': at,
  ...rest
}: ButtonProps) {
  const reason = typeof disabled === 'string' && disabled ? disabled : undefined;
  function click(event: MouseEvent) {
    if (!reason && !busy) return void onClick?.(event);
    event.preventDefault();
    if (reason) notify(reason);
  }
  return (
    <button
      data-at={at}
      type="button"
      class={[kind, more].filter(Boolean).join(' ')}
      title={reason ?? title}
      disabled={disabled === true}
      aria-disabled={reason || busy ? true : undefined}
      aria-pressed={pressed}
      onClick={click}
      {...rest}
    />
  );
}
