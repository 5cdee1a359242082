// Decides which part of the page a clipboard key is for.

/** Whether the editor in this element is visible, and neither a text field nor a dialog has the focus. */
export function takesClipboard(container: HTMLElement) {
  const focused = document.activeElement as HTMLElement;
  const isText = focused.isContentEditable || focused.matches('input, textarea');
  return !!container.offsetParent && !isText && !document.querySelector('dialog[open]');
}
