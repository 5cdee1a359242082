// The bar above an editor that has several views.
import './view-bar.css';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { Button } from '../ui/Button';
import { takesClipboard } from './focus';

export interface View {
  name: string;
  isShown: boolean;
  /** Or the reason why it cannot be shown. */
  show: (() => void) | string;
}

/** The part of a library's command stack that the bar needs. */
export interface Commands {
  canUndo(): boolean;
  canRedo(): boolean;
  undo(): void;
  redo(): void;
}

export function ViewBar({ views, commands }: { views: View[]; commands: Commands | undefined }) {
  const bar = useRef<HTMLDivElement>(null);

  // The libraries take these keys only while they have the focus, which they lack after a switch of files.
  useLayoutEffect(() => {
    function onKey(event: KeyboardEvent) {
      // A browser's autofill sends events without a key.
      const key = (event.key as string | undefined)?.toLowerCase();
      const isCommand = (event.ctrlKey || event.metaKey) && !event.altKey && (key === 'z' || key === 'y');
      if (!commands || !isCommand || event.defaultPrevented || !takesClipboard(bar.current!)) return;
      if (bar.current!.parentElement!.contains(event.target as Node) && !bar.current!.contains(event.target as Node))
        return;
      event.preventDefault();
      if (key === 'y' || event.shiftKey) commands.redo();
      else commands.undo();
    }
    document.addEventListener('keydown', onKey);
    return () => document.removeEventListener('keydown', onKey);
  }, [commands]);

  return (
    <div class="view-bar" ref={bar}>
      <div role="group" aria-label="Views">
        {views.map(({ name, isShown, show }, at) => (
          <Button
            key={at}
            pressed={isShown}
            disabled={typeof show === 'string' && show}
            onClick={() => typeof show !== 'string' && show()}
          >
            {name}
          </Button>
        ))}
      </div>
      <Button kind="plain" title="Ctrl+Z" disabled={!commands?.canUndo()} onClick={() => commands?.undo()}>
        Undo
      </Button>
      <Button kind="plain" title="Ctrl+Y" disabled={!commands?.canRedo()} onClick={() => commands?.redo()}>
        Redo
      </Button>
    </div>
  );
}
