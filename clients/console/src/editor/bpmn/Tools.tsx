// The buttons above the diagram.
import type Modeler from 'bpmn-js/lib/Modeler';
import type CommandStack from 'diagram-js/lib/command/CommandStack';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import { zoomBy } from '../../diagram/gestures';
import { Button } from '../../ui/Button';
import { fit } from './modeler';

const ZOOM_STEP = 1.3;

/** As `Icon`, whose paths every page loads. */
const Glyph = ({ path }: { path: string }) => (
  <svg class="icon" viewBox="0 0 24 24" aria-hidden="true">
    <path d={path} />
  </svg>
);

interface ToolsProps {
  modeler: Modeler;
  hasProperties: boolean;
  onProperties: (isShown: boolean) => void;
  children: ComponentChildren;
}

export function Tools({ modeler, hasProperties, onProperties, children }: ToolsProps) {
  const commands = modeler.get<CommandStack>('commandStack');
  const [, redraw] = useState({});
  useLayoutEffect(() => void modeler.on('commandStack.changed', () => redraw({})), [modeler]);
  return (
    <div class="bpmn-tools">
      {children}
      <Button aria-label="Undo" title="Undo (Ctrl+Z)" disabled={!commands.canUndo()} onClick={() => commands.undo()}>
        <Glyph path="M9 5L4 10l5 5M4 10h11a5 5 0 0 1 0 10h-4" />
      </Button>
      <Button aria-label="Redo" title="Redo (Ctrl+Y)" disabled={!commands.canRedo()} onClick={() => commands.redo()}>
        <Glyph path="M15 5l5 5-5 5M20 10H9a5 5 0 0 0 0 10h4" />
      </Button>
      <Button
        aria-label="Zoom in"
        title="Zoom in (Ctrl + mouse wheel)"
        onClick={() => zoomBy(modeler.get('canvas'), ZOOM_STEP)}
      >
        +
      </Button>
      <Button aria-label="Zoom out" title="Zoom out" onClick={() => zoomBy(modeler.get('canvas'), 1 / ZOOM_STEP)}>
        −
      </Button>
      <Button title="Show the whole diagram" onClick={() => fit(modeler)}>
        Fit
      </Button>
      <Button
        aria-label="Properties"
        title="Show or hide the properties"
        pressed={hasProperties}
        onClick={() => onProperties(!hasProperties)}
      >
        <Glyph path="M3 4h18v16H3zM15 4v16" />
      </Button>
    </div>
  );
}
