// Changes the height of an element by dragging, or with the arrow keys.
import type { RefObject } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { t } from '../i18n/strings';

const MIN_PX = 160;
const MAX_PX = 2000;
const STEPS_PX: Record<string, number> = { ArrowUp: -40, ArrowDown: 40, Home: -MAX_PX, End: MAX_PX };

export interface ResizeHandleProps {
  target: RefObject<HTMLElement | null>;
  /** Receives the height in pixels, or undefined for the default height. */
  onResize: (height: number | undefined) => void;
}

export function ResizeHandle({ target, onResize }: ResizeHandleProps) {
  const [height, setHeight] = useState(MIN_PX);
  /** The height minus the pointer's position, while dragging. */
  const offset = useRef<number | null>(null);
  const measure = () => target.current?.offsetHeight ?? MIN_PX;
  const resize = (px: number) => onResize(Math.round(Math.min(MAX_PX, Math.max(MIN_PX, px))));
  useLayoutEffect(() => setHeight(measure()));

  function press(event: KeyboardEvent) {
    const step = STEPS_PX[event.key];
    if (!step && event.key !== 'Enter') return;
    event.preventDefault();
    if (step) resize(measure() + step);
    else onResize(undefined);
  }

  return (
    <div
      class="diagram-resize"
      role="separator"
      tabIndex={0}
      aria-label={t.diagram.height}
      aria-valuemin={MIN_PX}
      aria-valuemax={MAX_PX}
      aria-valuenow={height}
      aria-valuetext={t.diagram.pixels(height)}
      title={t.diagram.resizeHint}
      onKeyDown={press}
      onDblClick={() => onResize(undefined)}
      onPointerDown={({ currentTarget, pointerId, pageY }) => {
        currentTarget.setPointerCapture(pointerId);
        offset.current = measure() - pageY;
      }}
      onPointerMove={({ pageY }) => offset.current !== null && resize(offset.current + pageY)}
      onLostPointerCapture={() => (offset.current = null)}
    />
  );
}
