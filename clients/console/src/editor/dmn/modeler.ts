// dmn-js, set up for Camunda 8 decisions.
import type Canvas from 'diagram-js/lib/core/Canvas';
import {
  DmnPropertiesPanelModule,
  DmnPropertiesProviderModule,
  ZeebePropertiesProviderModule,
  ZeebeTooltipProvider,
} from 'dmn-js-properties-panel';
import Modeler, { type Viewer } from 'dmn-js/lib/Modeler';
import zeebe from 'zeebe-dmn-moddle/resources/zeebe.json';
import { PasteRowsModule } from './paste';

/** The free space around the diagram. The palette is on the left. */
const MARGIN_PX = { left: 100, right: 40, vertical: 40 };
const FEEL = { value: 'feel', label: 'FEEL' };
/** Its only dependency would replace the `dataTypes` of dmn-js with an older one, which dmn-js cannot use. */
const GENERAL_PROPERTIES = { ...DmnPropertiesProviderModule, __depends__: [] };

/** `onCommand` is called after each change in any view, also after an undo. */
export function createModeler(container: HTMLElement, properties: HTMLElement, onCommand: () => void) {
  const modeler = new Modeler({
    container,
    moddleExtensions: { zeebe },
    common: {
      // Otherwise the last characters that were typed would reach the draft only after it has been saved.
      debounceInput: false,
      expressionLanguages: { options: [FEEL], defaults: { editor: FEEL.value } },
      feelLanguageContext: { parserDialect: 'camunda' },
    },
    decisionTable: { additionalModules: [PasteRowsModule] },
    drd: {
      additionalModules: [DmnPropertiesPanelModule, GENERAL_PROPERTIES, ZeebePropertiesProviderModule],
      propertiesPanel: {
        parent: properties,
        tooltip: ZeebeTooltipProvider,
        layout: { groups: { general: { open: true } } },
      },
    },
  });
  modeler.on<{ viewer: Viewer }>('viewer.created', ({ viewer }) => viewer.on('commandStack.changed', onCommand));
  const diagram = () => (modeler.getActiveView()?.type === 'drd' ? modeler.getActiveViewer() : undefined);
  modeler.on('import.render.complete', () => {
    const canvas = diagram()?.get<Canvas>('canvas');
    canvas?.getContainer().querySelector('svg')!.setAttribute('aria-label', 'Requirements diagram');
    if (canvas) fit(canvas);
  });
  // The library ends the editing of a name only for a click on the diagram, not for one on Save.
  container.addEventListener('focusout', ({ target }) => {
    if ((target as Element).closest('.djs-direct-editing-parent'))
      queueMicrotask(() => diagram()?.get<{ complete(): void }>('directEditing').complete());
  });
  container.addEventListener('mousedown', keepPopupOpen, { capture: true });
  const sizes = new ResizeObserver(() => diagram()?.get<Canvas>('canvas').resized());
  sizes.observe(container);
  function destroy() {
    sizes.disconnect();
    modeler.destroy();
  }
  return { modeler, destroy };
}

/** A press on a plain part of a popup would focus the page's `main`, and the library would close it before the click. */
function keepPopupOpen(event: MouseEvent) {
  const target = event.target as Element;
  const popup = target.closest('.dms-select-options, .context-menu');
  const focused = target.closest('input, textarea, select, button, a[href], [contenteditable], [tabindex]');
  if (popup && !popup.contains(focused)) event.preventDefault();
}

/** Shows the whole diagram, at most at its real size. */
function fit(canvas: Canvas) {
  canvas.resized();
  const { inner, outer } = canvas.viewbox();
  const { left, right, vertical } = MARGIN_PX;
  const scale = Math.min(1, (outer.width - left - right) / inner.width, (outer.height - 2 * vertical) / inner.height);
  if (!(scale > 0)) return;
  const [width, height] = [outer.width / scale, outer.height / scale];
  const x = inner.x - (width - inner.width + (left - right) / scale) / 2;
  canvas.viewbox({ x, y: inner.y - (height - inner.height) * 0.4, width, height });
}
