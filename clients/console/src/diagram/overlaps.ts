// Labels stay readable when a diagram shrinks, so there may be no room for all of them.

const overlap = (a: DOMRect, b: DOMRect) =>
  a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

/** Hides each label that would overlap an earlier visible one, and shows the others. */
export function hideOverlapping(labels: HTMLElement[]) {
  const measured = labels.map((label) => ({ label, box: label.getBoundingClientRect() }));
  const taken: DOMRect[] = [];
  for (const { label, box } of measured) {
    const fits = !taken.some((other) => overlap(box, other));
    if (fits) taken.push(box);
    label.style.visibility = fits ? '' : 'hidden';
  }
}
