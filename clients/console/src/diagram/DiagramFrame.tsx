// What surrounds every diagram: the zoom buttons, full screen, and the handle that changes its height.
import './diagram.css';
import type { RefObject } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { theme } from '../app/preferences';
import { useStore } from '../app/store';
import { t } from '../i18n/strings';
import { Button } from '../ui/Button';
import { Icon } from '../ui/Icon';
import { ResizeHandle } from './ResizeHandle';

export interface DiagramFrameProps {
  /** Receives the element into which the library draws. */
  container: RefObject<HTMLDivElement | null>;
  /** Undefined until the diagram is drawn. */
  view: { zoom: (step: number) => void; fit: () => void } | undefined;
  /** In pixels. It applies as far as the window allows, until the user chooses a height. */
  leastHeight?: number;
  isSelectable: boolean;
  isBusy: boolean;
  hidden: boolean;
}

export function DiagramFrame({ container, view, leastHeight, isSelectable, isBusy, hidden }: DiagramFrameProps) {
  const frame = useRef<HTMLDivElement>(null);
  const [height, setHeight] = useState<number>();
  const [isFull, setFull] = useState(false);
  const scheme = useStore(theme);

  // The diagram covers the window instead of using the Fullscreen API, which hides notifications and which iPhones lack.
  useLayoutEffect(() => {
    if (!isFull) return;
    const ended = new AbortController();
    const options = { signal: ended.signal, capture: true };
    function leaveOnEscape(event: KeyboardEvent) {
      if (event.key !== 'Escape') return;
      // Otherwise a dialog around the diagram would close too.
      event.preventDefault();
      setFull(false);
    }
    addEventListener('keydown', leaveOnEscape, options);
    addEventListener('focusin', ({ target }) => frame.current?.contains(target as Node) || setFull(false), options);
    return () => ended.abort();
  }, [isFull]);

  const toggle = isFull ? t.diagram.exitFullScreen : t.diagram.fullScreen;
  return (
    <div
      ref={frame}
      class={`diagram ${isSelectable ? 'selectable' : ''}`}
      style={
        height ? { height: `${height}px`, flex: 'none' } : { minHeight: `min(${leastHeight ?? 0}px, 100dvh - 200px)` }
      }
      data-scheme={scheme}
      aria-busy={isBusy}
      hidden={hidden}
    >
      <div class={`diagram-view ${isFull ? 'full' : ''}`} tabIndex={-1}>
        <div class="diagram-canvas" ref={container} />
        {view && (
          <div class="diagram-tools">
            <Button aria-label={t.diagram.zoomIn} title={t.diagram.zoomInHint} onClick={() => view.zoom(1)}>
              +
            </Button>
            <Button aria-label={t.diagram.zoomOut} title={t.diagram.zoomOut} onClick={() => view.zoom(-1)}>
              −
            </Button>
            <Button title={t.diagram.fitHint} onClick={() => view.fit()}>
              {t.diagram.fit}
            </Button>
            <Button aria-label={toggle} title={toggle} onClick={() => setFull(!isFull)}>
              <Icon name={isFull ? 'minimize' : 'maximize'} />
            </Button>
          </div>
        )}
      </div>
      {view && !isFull && <ResizeHandle target={frame} onResize={setHeight} />}
    </div>
  );
}
