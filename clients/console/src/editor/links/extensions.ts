// Reads and writes the extension elements of a BPMN element.
import type BpmnFactory from 'bpmn-js/lib/features/modeling/BpmnFactory';
import type { Element, ModdleElement } from 'bpmn-js/lib/model/Types';

export interface Services {
  get<T>(name: string): T;
}

export const extensionsOf = (owner: ModdleElement, type: string): ModdleElement[] =>
  (owner.extensionElements?.values ?? []).filter((one: ModdleElement) => one.$type === type);

export const extensionOf = (element: Element, type: string): ModdleElement | undefined =>
  extensionsOf(element.businessObject, type)[0];

function update(services: Services, element: Element, moddleElement: ModdleElement, properties: object) {
  const commands = services.get<{ execute(name: string, context: object): void }>('commandStack');
  commands.execute('element.updateModdleProperties', { element, moddleElement, properties });
}

/** Adds an extension element to `owner`, which is the element itself or its process. One undo step. */
export function addExtension(
  services: Services,
  element: Element,
  owner: ModdleElement,
  type: string,
  properties: object,
) {
  const factory = services.get<BpmnFactory>('bpmnFactory');
  const added = factory.create(type, properties);
  const list = owner.extensionElements ?? factory.create('bpmn:ExtensionElements', { values: [added] });
  added.$parent = list;
  list.$parent = owner;
  if (owner.extensionElements) update(services, element, list, { values: [...list.get('values'), added] });
  else update(services, element, owner, { extensionElements: list });
}

/** Sets these properties and keeps the others. One undo step. */
export function setExtension(services: Services, element: Element, type: string, properties: object) {
  const existing = extensionOf(element, type);
  if (existing) update(services, element, existing, properties);
  else addExtension(services, element, element.businessObject, type, properties);
}
