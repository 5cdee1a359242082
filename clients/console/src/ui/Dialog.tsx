// Dialogues. One is open for as long as it is drawn: by a page's state with `onClose`, or by `show`.
import { type ComponentChildren, Fragment } from 'preact';
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { useCommand } from '../app/command';
import { dismiss, dismissFailure, notice, notify } from '../app/notice';
import { store, useStore } from '../app/store';
import { t } from '../i18n/strings';
import { Button, type Marked } from './Button';

const shown = store<{ key: number; content: ComponentChildren } | null>(null);
/** The ids of those that are open, the uppermost last. */
const open = store<string[]>([]);
let shows = 0;

/** Draws a dialogue beside the page, until it is closed or the page is left. */
export const show = (content: ComponentChildren) => shown.set({ key: shows++, content });
export const close = () => shown.set(null);

export interface DialogProps extends Marked {
  title: string;
  children?: ComponentChildren;
  /** Not required for one that is drawn by `show`. */
  onClose?: () => void;
  /** Called in place of closing when the user declines or presses Escape, to ask them first. */
  onDecline?: () => void;
  /** The label of the button that confirms. Without it there is only Close. */
  confirm?: string;
  /** The label of the button that declines, where “Cancel” would suggest that it undoes something. */
  decline?: string;
  /** The dialogue closes afterwards, unless this gives `false` or throws: the error is then shown in it. */
  onConfirm?: (form: HTMLFormElement) => unknown;
  /** What to say when it has worked. */
  done?: string;
  /** Of the button that confirms, as a button's. */
  disabled?: boolean | string | null;
  danger?: boolean;
  wide?: boolean;
}

export function Dialog({
  title,
  children,
  onClose,
  onDecline,
  confirm,
  decline,
  onConfirm,
  done = '',
  disabled,
  danger,
  wide,
  'data-at': at,
}: DialogProps) {
  const id = useId();
  const element = useRef<HTMLDialogElement>(null);
  const [mine] = useState(shown.get);
  const { run, busy } = useCommand();
  const message = useStore(notice);
  const isUppermost = useStore(open).at(-1) === id;
  // What confirms may have shown the next dialogue.
  const leave = onClose ?? (() => shown.get() === mine && close());

  useLayoutEffect(() => {
    const dialog = element.current!;
    const opener = document.activeElement;
    dismiss();
    dialog.showModal();
    open.set([...open.get(), id]);
    return () => {
      open.set(open.get().filter((one) => one !== id));
      dialog.close();
      (opener instanceof HTMLElement && opener.isConnected ? opener : document.getElementById('content'))?.focus({
        preventScroll: true,
      });
    };
  }, []);

  function cancel() {
    dismissFailure();
    leave();
  }

  function interceptEscape(event: Event) {
    // A file input also fires `cancel`.
    if (!onDecline || event.target !== event.currentTarget) return;
    event.preventDefault();
    onDecline();
  }

  function submit(event: SubmitEvent) {
    event.preventDefault();
    if (event.target !== event.currentTarget || !confirm || disabled) return;
    const form = event.target as HTMLFormElement;
    void run('', async () => {
      if ((await onConfirm?.(form)) === false) return;
      leave();
      if (done) notify(done);
    });
  }

  return (
    <dialog
      ref={element}
      class={wide ? 'wide' : ''}
      aria-labelledby={id}
      onCancel={interceptEscape}
      onClose={() => open.get().includes(id) && cancel()}
    >
      <form onSubmit={submit}>
        <h2 id={id}>{title}</h2>
        <div class="dialog-content">{children}</div>
        {message && isUppermost && (
          <p
            key={message.text}
            ref={reveal}
            class={`dialog-notice user-text ${message.bad ? 'problem' : 'quiet'}`}
            role={message.bad ? 'alert' : 'status'}
          >
            {message.text}
          </p>
        )}
        <div class="actions">
          {confirm ? (
            <Button kind="plain" onClick={onDecline ?? cancel}>
              {/* Two buttons that both start with “Cancel” would be easy to confuse. */}
              {decline ?? (confirm.startsWith(t.common.cancel) ? t.common.close : t.common.cancel)}
            </Button>
          ) : (
            <Button data-at={at} kind="plain" onClick={cancel}>
              {t.common.close}
            </Button>
          )}
          {confirm && (
            <Button data-at={at} type="submit" kind={danger ? 'danger' : 'primary'} disabled={disabled} busy={busy}>
              {confirm}
            </Button>
          )}
        </div>
      </form>
    </dialog>
  );
}

/** A tall dialogue scrolls to its error. */
const reveal = (element: HTMLElement | null) =>
  void (element?.role === 'alert' && queueMicrotask(() => element.scrollIntoView({ block: 'nearest' })));

/** For the frame: what `show` has been given, and the notice while no dialogue has it. */
export function Dialogs() {
  const now = useStore(shown);
  const message = useStore(notice);
  const isCovered = useStore(open).length > 0;
  return (
    <>
      {now && <Fragment key={now.key}>{now.content}</Fragment>}
      {message && !isCovered && (
        <div class={`notice ${message.bad ? 'bad' : ''}`} role={message.bad ? 'alert' : 'status'}>
          <span>{message.text}</span>
          <Button kind="plain" onClick={dismiss}>
            {t.common.dismiss}
          </Button>
        </div>
      )}
    </>
  );
}
