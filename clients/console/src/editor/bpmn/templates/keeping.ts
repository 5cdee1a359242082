// Whenever the library applies, replaces or removes a template, or a field's condition changes, it deletes all settings
// that the template does not bind. This limits its commands to the settings that the old or the new template binds.
import type EventBus from 'diagram-js/lib/core/EventBus';
import {
  activeProperties,
  bindsExtension,
  type Commands,
  eventDefinitionOf,
  hasTypeOf,
  indexOfBinding,
  LISTS,
  modelOf,
  type Part,
  type Property,
  type Template,
  type Templates,
  unbound,
  UPDATE,
} from './template';

interface Change {
  element: Part;
  oldTemplate?: Template | null;
  newTemplate?: Template | null;
}

interface Update {
  element: Part;
  moddleElement: Part;
  properties: Record<string, unknown>;
  /** The field of a template that the user has edited. */
  property?: Property;
}

interface Replacement {
  oldShape: Part;
  newShape: Part;
}

const CHANGE = 'propertiesPanel.zeebe.changeTemplate';

/** Above and below the library's own listeners. */
const FIRST = 5000;
const LAST = 1;

/** An element can have only one of these. */
const IMPLEMENTATIONS = ['zeebe:TaskDefinition', 'zeebe:CalledDecision', 'zeebe:Script', 'zeebe:UserTask'];

const REFERENCES = { messageRef: 'bpmn:Message', signalRef: 'bpmn:Signal' };

const bindsRoot = (properties: Property[], type: string) =>
  properties.some(({ binding }) => binding.type!.startsWith(`${type}#`));

function keepUnbound(eventBus: EventBus, commands: Commands, templates: Templates) {
  /** The running commands, the innermost last. */
  const running: { command: string; context: unknown }[] = [];
  const innermost = <T>(command: string) =>
    running.at(-1)?.command === command ? (running.at(-1)!.context as T) : undefined;
  eventBus.on('commandStack.preExecute', FIRST, ({ command, context }: (typeof running)[0]) => {
    running.push({ command, context });
  });
  eventBus.on('commandStack.postExecuted', LAST, () => void running.pop());

  // A command's own event precedes the general one, so the innermost command is still its caller.
  eventBus.on(`commandStack.${UPDATE}.preExecute`, FIRST, ({ context }: { context: Update }) => {
    // The library takes a replaced shape for a copy, and would rename its message, which other elements may share.
    if (context.property?.generatedValue && running.some(({ command }) => command === 'shape.replace'))
      context.properties = {};
    const change = innermost<Change>(CHANGE);
    if (change) limit(context, change, commands);
    keepUsedRoots(context);
    if (change || context.property) keepOrder(context, templates.get(context.element)?.properties ?? []);
  });

  eventBus.on(`commandStack.${CHANGE}.preExecute`, FIRST, ({ context }: { context: Change }) => {
    const { element, oldTemplate, newTemplate } = context;
    // The old template has not written its hidden fields.
    if (oldTemplate && oldTemplate === templates.get(element))
      context.oldTemplate = { ...oldTemplate, properties: activeProperties(templates, element, oldTemplate) };
    // Without an old template, the library would replace an event that already has the right type.
    if (!oldTemplate && newTemplate && hasTypeOf(element, newTemplate))
      context.oldTemplate = { ...newTemplate, properties: [] };
  });

  // The library unlinks an unknown template from each replaced shape, even if an event only stops interrupting.
  const unlink = templates.unlinkTemplate.bind(templates);
  templates.unlinkTemplate = (element) => {
    const before = innermost<Replacement>('shape.replace')?.oldShape;
    const isSameType = before && typeOf(before) === typeOf(element);
    return isSameType && !templates.get(element) ? element : unlink(element);
  };
}

const typeOf = (element: Part) => `${modelOf(element).$type} ${eventDefinitionOf(element)}`;

/** Takes the deletion of unbound settings out of an update. */
function limit(update: Update, { oldTemplate, newTemplate }: Change, commands: Commands) {
  const { element, moddleElement: target, properties: values } = update;
  const [before, after] = [oldTemplate?.properties ?? [], newTemplate?.properties ?? []];
  const bound = [...after, ...before];

  function keep(name: string, isKept: (removed: Part) => boolean) {
    const wanted = values[name] as Part[] | undefined;
    if (!wanted) return;
    const current = target.get<Part[]>(name);
    const kept = current.filter((one) => wanted.includes(one) || isKept(one));
    values[name] = [...kept, ...(values[name] as Part[]).filter((one) => !current.includes(one))];
  }

  function keepsExtension(extension: Part) {
    const lists = LISTS.filter((one) => one.extension === extension.$type);
    if (!lists.length) {
      const isOtherImplementation =
        IMPLEMENTATIONS.includes(extension.$type) && IMPLEMENTATIONS.some((type) => bindsExtension(after, type));
      return !isOtherImplementation && !bindsExtension(before, extension.$type);
    }
    const rest = lists.map((one) => unbound(bound, one, extension.get(one.name)));
    if (!rest.flat().length) return false;
    // The library writes a template's listeners into a new extension element.
    const successor = (values.values as Part[]).find(({ $type }) => $type === extension.$type);
    values.values = (values.values as Part[]).filter((one) => one !== successor);
    const items = lists.map(({ name }, at) => [name, [...rest[at]!, ...(successor?.get<Part[]>(name) ?? [])]]);
    commands.execute(UPDATE, { element, moddleElement: extension, properties: Object.fromEntries(items) });
    return true;
  }

  if (target.$type === 'bpmn:ExtensionElements') keep('values', keepsExtension);
  for (const list of LISTS.filter(({ extension }) => extension === target.$type))
    keep(list.name, (item) => unbound(bound, list, target.get(list.name)).includes(item));

  if (target.$type === 'bpmn:Definitions') keep('rootElements', (root) => !bindsRoot(before, root.$type));
  for (const [name, type] of Object.entries(REFERENCES)) {
    if (name in values && !values[name] && !bindsRoot(before, type)) delete values[name];
    // A message that is marked as a template's own would be deleted with the element.
    if (target.$type === type && !bindsRoot(after, type)) delete values['zeebe:modelerTemplate'];
  }
}

/** The library deletes the message or signal of a template together with its element, even if others share it. */
function keepUsedRoots({ moddleElement: target, properties: values }: Update) {
  const wanted = values.rootElements as Part[] | undefined;
  const current = wanted && target.get<Part[]>('rootElements');
  if (current?.some((root) => !wanted!.includes(root) && refersTo(target, root))) delete values.rootElements;
}

/** Whether anything in `part` refers to the message or signal. */
function refersTo(part: Part, root: Part): boolean {
  return (
    Object.keys(REFERENCES).some((name) => part.get<unknown>(name) === root) ||
    ['rootElements', 'flowElements', 'eventDefinitions', 'messageFlows'].some((name) =>
      part.get<Part[] | undefined>(name)?.some((child) => refersTo(child, root)),
    )
  );
}

/**
 * A mapping can read those before it, so no item moves. An edited item takes the place of its predecessor, and a new one
 * goes before the first item that follows it in the template.
 */
function keepOrder({ moddleElement: target, properties: values }: Update, properties: Property[]) {
  for (const list of LISTS) {
    const wanted = values[list.name] as Part[] | undefined;
    if (list.extension !== target.$type || !wanted) continue;
    const current = target.get<Part[]>(list.name);
    const added = wanted.filter((one) => !current.includes(one));
    const items = current.flatMap((item) => {
      if (wanted.includes(item)) return item;
      const at = added.findIndex((one) => one.get(list.key[0]) === item.get(list.key[0]));
      return at < 0 ? [] : added.splice(at, 1);
    });
    for (const item of added) {
      const index = indexOfBinding(properties, list, item);
      const next = index < 0 ? -1 : items.findIndex((one) => indexOfBinding(properties, list, one) > index);
      items.splice(next < 0 ? items.length : next, 0, item);
    }
    values[list.name] = items;
  }
}

export const KeepUnboundModule = {
  __init__: [['eventBus', 'commandStack', 'elementTemplates', keepUnbound]],
  // It would move all unbound items to the front of their list.
  elementTemplatesUpdatePropertiesOrderBehavior: ['value', null],
};
