// Wheel and fingers on a diagram. The page keeps its own scrolling: the wheel alone, and one finger up or down.
import type Canvas from 'diagram-js/lib/core/Canvas';

const LEAST_SCALE = 0.05;
const MOST_SCALE = 4;

type Point = { x: number; y: number };

/** Zooms by a factor around a point of the canvas, in pixels; around its middle without one. */
export function zoomBy(canvas: Canvas, factor: number, around?: Point) {
  const { width, height } = canvas.getSize();
  const scale = Math.min(MOST_SCALE, Math.max(LEAST_SCALE, canvas.zoom() * factor));
  canvas.zoom(scale, around ?? { x: width / 2, y: height / 2 });
}

export function bindGestures(container: HTMLElement, canvas: Canvas, signal: AbortSignal) {
  container.addEventListener(
    'wheel',
    (event) => {
      const sideways = event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY);
      if (!event.ctrlKey && !event.metaKey && !sideways) event.stopPropagation();
    },
    { capture: true, passive: true, signal },
  );

  const fingers = new Map<number, Point>();
  const at = ({ clientX, clientY }: PointerEvent): Point => {
    const { left, top } = container.getBoundingClientRect();
    return { x: clientX - left, y: clientY - top };
  };
  const down = (event: PointerEvent) => {
    if (event.pointerType === 'touch') fingers.set(event.pointerId, at(event));
  };
  const move = (event: PointerEvent) => {
    const before = fingers.get(event.pointerId);
    if (!before) return;
    const now = at(event);
    fingers.set(event.pointerId, now);
    canvas.scroll({ dx: (now.x - before.x) / fingers.size, dy: (now.y - before.y) / fingers.size });
    const other = [...fingers].find(([id]) => id !== event.pointerId)?.[1];
    if (!other) return;
    const apart = ({ x, y }: Point) => Math.max(1, Math.hypot(x - other.x, y - other.y));
    zoomBy(canvas, apart(now) / apart(before), { x: (now.x + other.x) / 2, y: (now.y + other.y) / 2 });
  };
  const up = (event: PointerEvent) => void fingers.delete(event.pointerId);
  container.addEventListener('pointerdown', down, { signal });
  container.addEventListener('pointermove', move, { signal });
  container.addEventListener('pointerup', up, { signal });
  container.addEventListener('pointercancel', up, { signal });
}
