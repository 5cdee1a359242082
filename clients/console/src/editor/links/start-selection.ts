// Selects the start event of a process that has nothing else, so that its buttons offer the first step.
import type { Element } from 'bpmn-js/lib/model/Types';
import type ElementRegistry from 'diagram-js/lib/core/ElementRegistry';
import type EventBus from 'diagram-js/lib/core/EventBus';
import type Selection from 'diagram-js/lib/features/selection/Selection';

function selectLoneStart(eventBus: EventBus, elements: ElementRegistry, selection: Selection) {
  eventBus.on('import.render.complete', () => {
    const [first, ...more] = elements.filter((one) => !!one.parent) as Element[];
    if (first?.type === 'bpmn:StartEvent' && !more.length) selection.select(first);
  });
}

export const StartSelectionModule = { __init__: [['eventBus', 'elementRegistry', 'selection', selectLoneStart]] };
