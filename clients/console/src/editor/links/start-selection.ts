// Selects the start event of a process that has nothing else, so that its buttons offer the first step.
import type { Element } from 'bpmn-js/lib/model/Types';
import type ElementRegistry from 'diagram-js/lib/core/ElementRegistry';
import type EventBus from 'diagram-js/lib/core/EventBus';
import type Selection from 'diagram-js/lib/features/selection/Selection';

interface PropertiesPanel {
  _destroy(): void;
  _render(element: Element): void;
}

function selectLoneStart(eventBus: EventBus, elements: ElementRegistry, selection: Selection, panel: PropertiesPanel) {
  eventBus.on(['import.render.complete', 'import.done'], () => {
    const [first, ...more] = elements.filter((one) => !!one.parent) as Element[];
    if (first?.type !== 'bpmn:StartEvent' || more.length) return;
    selection.select(first);
    // The panel follows the selection only after it is first painted, and returns to the process after an import.
    panel._destroy();
    panel._render(first);
  });
}

export const StartSelectionModule = {
  __init__: [['eventBus', 'elementRegistry', 'selection', 'propertiesPanel', selectLoneStart]],
};
