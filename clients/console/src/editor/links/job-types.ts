// Gives a new service task a job type that is made from its name.
import type { Element } from 'bpmn-js/lib/model/Types';
import type EventBus from 'diagram-js/lib/core/EventBus';
import { extensionOf, type Services, setExtension } from './extensions';
import { idFor } from './names';

const DEFINITION = 'zeebe:TaskDefinition';

interface Command {
  context: { shape?: Element; element?: Element; properties?: object };
}

/**
 * The type follows the name until the user selects something else or sets a type. A later change of the name leaves it
 * alone, because a worker may use it by then.
 */
function nameJobTypes(eventBus: EventBus, services: Services) {
  const created = new WeakSet<Element>();
  let derived: { element: Element; type: string } | undefined;

  function follow(element: Element) {
    const { $type, name, modelerTemplate } = element.businessObject;
    if ($type !== 'bpmn:ServiceTask' || modelerTemplate || !created.has(element)) return;
    const [before, type] = [extensionOf(element, DEFINITION)?.type, idFor(name ?? '')];
    if (!type || type === before || (before && (derived?.element !== element || derived.type !== before))) return;
    derived = { element, type };
    setExtension(services, element, DEFINITION, { type });
  }

  eventBus.on('commandStack.shape.create.postExecuted', ({ context: { shape } }: Command) => {
    created.add(shape!);
    follow(shape!);
  });
  eventBus.on('commandStack.element.updateLabel.postExecuted', ({ context }: Command) => follow(context.element!));
  eventBus.on('commandStack.element.updateProperties.postExecuted', ({ context }: Command) => {
    if ('name' in context.properties!) follow(context.element!);
  });
  eventBus.on('selection.changed', ({ newSelection }: { newSelection: Element[] }) => {
    if (derived && newSelection.some((one) => one !== derived?.element)) derived = undefined;
  });
}

export const JobTypesModule = { __init__: [['eventBus', 'injector', nameJobTypes]] };
