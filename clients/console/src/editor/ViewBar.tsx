// The bar above an editor that has several views.
import './view-bar.css';
import { Button } from '../ui/Button';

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

export const ViewBar = ({ views, commands }: { views: View[]; commands: Commands | undefined }) => (
  <div class="view-bar">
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
