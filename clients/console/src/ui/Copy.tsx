// Copying, also where the page came without TLS and the browser therefore offers no clipboard.
import { notify } from '../app/notice';
import { Button, type ButtonProps } from './Button';

/** Copies, and says so. `what` names the text, such as `Key`. */
export async function copy(text: string, what: string) {
  const isCopied = await navigator.clipboard?.writeText(text).then(
    () => true,
    () => false,
  );
  if (isCopied || copyByCommand(text)) notify(`${what} copied`);
  else notify(`The browser blocked access to the clipboard. ${what}: ${text.slice(0, 200)}`, true);
}

function copyByCommand(text: string) {
  const focused = document.activeElement;
  const field = Object.assign(document.createElement('textarea'), { value: text, readOnly: true, className: 'hidden' });
  field.style.position = 'fixed';
  // Outside of an open dialogue nothing can be selected.
  ([...document.querySelectorAll('dialog[open]')].at(-1) ?? document.body).append(field);
  field.select();
  const isCopied = document.execCommand('copy');
  field.remove();
  if (focused instanceof HTMLElement) focused.focus();
  return isCopied;
}

export const CopyButton = ({
  text,
  what,
  children = 'Copy',
  'data-at': at,
  ...rest
}: ButtonProps & { text: string; what: string }) => (
  <Button data-at={at} kind="plain" onClick={() => copy(text, what)} {...rest}>
    {children}
  </Button>
);

/** A key, which a click copies. */
export const KeyText = ({ value, what = 'Key' }: { value: string; what?: string }) => (
  <CopyButton kind="key" text={value} what={what} title={`Copy ${what.charAt(0).toLowerCase()}${what.slice(1)}`}>
    {value}
  </CopyButton>
);
