// Exposes invalid fields to keyboard users and screen readers. form-js does so only for some field types.

const INVALID = '.fjs-has-errors';
const CONTROLS = 'input:not([type=file], [type=hidden], .numInput), textarea, .fjs-filepicker-button';

/** Keeps `aria-invalid` in sync with the error messages, until the signal aborts. */
export function markInvalid(container: HTMLElement, signal: AbortSignal) {
  const observer = new MutationObserver(() => {
    for (const control of container.querySelectorAll(CONTROLS)) {
      control.setAttribute('aria-invalid', String(control.closest(INVALID) !== null));
    }
  });
  observer.observe(container, { childList: true, subtree: true });
  signal.addEventListener('abort', () => observer.disconnect());
}

/** Focuses the first invalid field, and returns whether there is one. */
export async function revealInvalid(container: HTMLElement) {
  const field = container.querySelector(INVALID);
  if (!field) return false;
  for (let row: Element | null | undefined = field; (row = row?.parentElement?.closest('.fjs-repeat-row-collapsed'));) {
    const toggles = row.closest('.fjs-form-field')?.querySelectorAll<HTMLElement>('.fjs-repeat-render-collapse');
    [...(toggles ?? [])].at(-1)?.click();
  }
  await new Promise((resolve) => setTimeout(resolve));
  field.scrollIntoView({ block: 'center' });
  field.querySelector<HTMLElement>(CONTROLS)?.focus({ preventScroll: true });
  return true;
}
