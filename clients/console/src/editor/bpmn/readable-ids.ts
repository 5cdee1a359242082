// Replaces the generated ID of a new element with one made from its first name, which tests and reports then show.
import BpmnFactory from 'bpmn-js/lib/features/modeling/BpmnFactory';
import type Modeling from 'bpmn-js/lib/features/modeling/Modeling';
import type { Element, Moddle, ModdleElement } from 'bpmn-js/lib/model/Types';
import { isAny } from 'bpmn-js/lib/util/ModelUtil';
import type ElementRegistry from 'diagram-js/lib/core/ElementRegistry';
import type EventBus from 'diagram-js/lib/core/EventBus';
import { idOfName } from './id-of-name';

/** Below the library's listeners, which create the label. */
const PRIORITY = 500;

/** Only the factory can distinguish a generated ID from one that was typed, pasted or read from the file. */
class RecordingFactory extends BpmnFactory {
  readonly generatedIds = new Set<string>();

  override create(type: string, attributes?: { id?: string }): ModdleElement {
    const element = super.create(type, attributes);
    if (!attributes?.id && isAny(element, ['bpmn:FlowNode', 'bpmn:SequenceFlow'])) this.generatedIds.add(element.id);
    return element;
  }
}

function readableIds(
  eventBus: EventBus,
  { generatedIds }: RecordingFactory,
  modeling: Modeling,
  elements: ElementRegistry,
  moddle: Moddle,
) {
  // They stay taken after a deletion: a replay or a migration would take the new element for the old one.
  let openedIds = new Set<string | undefined>();
  eventBus.on('import.parse.start', ({ xml }: { xml: string }) => {
    openedIds = new Set([...xml.matchAll(/\sid\s*=\s*["']([^"']*)/g)].map(([, id]) => id));
    generatedIds.clear();
  });

  // The properties panel applies a name whenever the typing pauses, so the ID follows it until the field is left.
  const provisionalIds = new Set<string>();
  const settle = () => provisionalIds.clear();
  document.addEventListener('focusin', settle);
  eventBus.on('diagram.destroy', () => document.removeEventListener('focusin', settle));

  eventBus.on('commandStack.element.updateLabel.postExecute', PRIORITY, (event: { context: { element: Element } }) => {
    const { id: oldId, name } = event.context.element.businessObject as { id: string; name?: string };
    if (!generatedIds.has(oldId) && !provisionalIds.has(oldId)) return;
    const isTaken = (id: string) =>
      id !== oldId && (openedIds.has(id) || Boolean(moddle.ids.assigned(id) || elements.get(id)));
    const id = idOfName(name ?? '', isTaken);
    // The edited element may be a label, or the plane of a sub-process.
    const element = elements.get(oldId) as Element | undefined;
    if (!id || id === oldId || !element) return;
    modeling.updateProperties(element, { id });
    if (document.activeElement?.matches('input, textarea')) provisionalIds.add(id);
  });
}

export const ReadableIdsModule = {
  __init__: ['readableIds'],
  bpmnFactory: ['type', RecordingFactory],
  readableIds: ['factory', ['eventBus', 'bpmnFactory', 'modeling', 'elementRegistry', 'moddle', readableIds]],
};
