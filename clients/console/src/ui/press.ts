// A button can move while it is pressed: the field that was left shows or drops its message, or a list gets a row.
// The browser would then send the click to what lies around the button, and nothing would happen.

/** How far, in pixels, a hand that only clicks may slip. */
const SLIP = 4;

/** Lets the button that was pressed have the click, unless the pointer is moved away from it. */
export function holdPressedButtons() {
  let press: { button: Element; x: number; y: number } | null = null;
  addEventListener('pointerdown', ({ target, pointerId, pointerType, isTrusted, x, y }) => {
    // A finger is held by the browser.
    const button = isTrusted && pointerType !== 'touch' && target instanceof Element && target.closest('button');
    press = button ? { button, x, y } : null;
    press?.button.setPointerCapture(pointerId);
  });
  addEventListener('pointermove', ({ pointerId, x, y }) => {
    if (!press || Math.hypot(x - press.x, y - press.y) <= SLIP) return;
    if (press.button.hasPointerCapture(pointerId)) press.button.releasePointerCapture(pointerId);
    press = null;
  });
}
