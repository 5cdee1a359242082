// When an element changes its type, bpmn-js draws a new one with copies of its parts. The copies get new IDs and lose
// their references, so this gives the new element the parts themselves, and keeps its lanes and data associations.
import type Modeling from 'bpmn-js/lib/features/modeling/Modeling';
import type { Element, Shape } from 'bpmn-js/lib/model/Types';
import { is } from 'bpmn-js/lib/util/ModelUtil';
import type ElementRegistry from 'diagram-js/lib/core/ElementRegistry';
import type EventBus from 'diagram-js/lib/core/EventBus';

interface Context {
  oldShape: Shape;
  newShape: Shape;
  newData: Partial<Shape>;
  moved: { $parent?: object }[];
  /** Each lane with its members before the change. */
  lanes: [object, { id: string }[]][];
}

const PARTS = ['documentation', 'loopCharacteristics', 'ioSpecification', 'properties', 'resources'];
const EVENT_PARTS = ['dataInputs', 'dataOutputs', 'inputSet', 'outputSet'];

/** bpmn-js resets these attributes to their default. */
const QUANTITIES = ['startQuantity', 'completionQuantity'];

/** bpmn-js moves the items of these lists to the new element only if it has drawn them. */
const DRAWN = ['flowElements', 'artifacts', 'dataInputAssociations', 'dataOutputAssociations'];

/** Above and below the library's own listeners. */
const FIRST = 2000;
const LAST = 100;

function keepParts(eventBus: EventBus, registry: ElementRegistry, modeling: Modeling) {
  const on = (phase: string, priority: number, listener: (context: Context) => void) =>
    eventBus.on(`commandStack.shape.replace.${phase}`, priority, (event: { context: Context }) => {
      listener(event.context);
    });
  const running: Context[] = [];

  on('preExecute', FIRST, (context) => {
    running.push(context);
    const [before, after] = [context.oldShape.businessObject, context.newData.businessObject];
    const names = [...PARTS, ...EVENT_PARTS].filter(
      (name) => before[name] && after?.$descriptor.propertiesByName[name],
    );
    for (const name of names) after[name] = Array.isArray(before[name]) ? [...before[name]] : before[name];
    context.moved = names.flatMap((name) => before[name]);
    for (const name of DRAWN.filter((one) => before[one] && after?.$descriptor.propertiesByName[one])) {
      const items: { id: string; $parent?: object; dataObjectRef?: object }[] = before[name];
      // A data object moves with its reference.
      const withDrawn = items.filter(({ id }) => registry.get(id)).flatMap((one) => [one, one.dataObjectRef]);
      after[name] = items.filter((one) => !withDrawn.includes(one));
      context.moved.push(...after[name]);
    }
    for (const name of QUANTITIES) if (before[name] && after?.[name]) after[name] = before[name];
    context.lanes = (before.lanes ?? []).map((lane: { flowNodeRef: object[] }) => [lane, [...lane.flowNodeRef]]);
  });
  on('executed', FIRST, ({ moved, newData }) => moved.forEach((part) => (part.$parent = newData.businessObject)));
  on('reverted', FIRST, ({ moved, oldShape }) => moved.forEach((part) => (part.$parent = oldShape.businessObject)));

  // bpmn-js finds the new element's lanes by its position, and only within a pool.
  on('postExecuted', LAST, ({ lanes, newShape }) => {
    running.pop();
    if (!lanes.length) return;
    for (const [lane, members] of lanes) {
      const flowNodeRef = members.map((one) => (registry.get(one.id) as Element | undefined)?.businessObject ?? one);
      modeling.updateModdleProperties(newShape, lane, { flowNodeRef });
    }
    newShape.businessObject.lanes = lanes.map(([lane]) => lane);
  });

  // bpmn-js would delete the associations that a user cannot draw, such as those from an input of the process.
  eventBus.on('commandStack.connection.reconnect.canExecute', FIRST, (event: { context: { connection: Element } }) => {
    const { connection } = event.context;
    const isKept = running.length && is(running.at(-1)!.newShape, 'bpmn:Activity');
    return isKept && is(connection, 'bpmn:DataAssociation') ? { type: connection.type } : undefined;
  });
}

export const KeepPartsModule = { __init__: [['eventBus', 'elementRegistry', 'modeling', keepParts]] };
