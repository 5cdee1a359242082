// Element templates, and which parts of an element their properties are bound to.

/** An object of the BPMN model, or a shape that stands for one. */
export interface Part {
  $type: string;
  $parent?: Part;
  businessObject?: Part;
  $instanceOf?(type: string): boolean;
  get<T = string | undefined>(name: string): T;
}

export interface Property {
  id?: string;
  label?: string;
  description?: string;
  type?: string;
  value?: unknown;
  generatedValue?: object;
  choices?: { name: string; value: string }[];
  binding: Record<string, string>;
}

export interface Template {
  id: string;
  version?: number;
  elementType?: { value: string; eventDefinition?: string };
  groups?: object[];
  properties: Property[];
}

/** The library's service `elementTemplates`. */
export interface Templates {
  get(element: Part): Template | null;
  getLatest(of?: Part | string, options?: object): Template[];
  set(templates: Template[]): void;
  unlinkTemplate(element: Part): unknown;
  getPropertyValue(element: Part, property: Property): unknown;
  isConditionMet(element: Part, properties: Property[], property: Property): boolean;
}

export interface Commands {
  execute(command: string, context: object): void;
}

export const UPDATE = 'element.updateModdleProperties';

interface List {
  /** The type of the extension element, and its property that holds the list. */
  extension: string;
  name: string;
  binding: string;
  /** The attribute that identifies an item, and the member of a binding that has its value. */
  key: [attribute: string, member: string];
  /** The ID of the group in the properties panel. */
  group?: string;
}

const list = (extension: string, name: string, binding: string, key: List['key'], group?: string): List => ({
  extension: `zeebe:${extension}`,
  name,
  binding: `zeebe:${binding}`,
  key,
  group,
});

/** The lists of which a template binds single items. */
export const LISTS = [
  list('IoMapping', 'inputParameters', 'input', ['target', 'name'], 'inputs'),
  list('IoMapping', 'outputParameters', 'output', ['source', 'source'], 'outputs'),
  list('TaskHeaders', 'values', 'taskHeader', ['key', 'key'], 'headers'),
  list('Properties', 'properties', 'property', ['name', 'name'], 'Zeebe__ExtensionProperties'),
  list('LinkedResources', 'values', 'linkedResource', ['linkName', 'linkName']),
  list('ExecutionListeners', 'listeners', 'executionListener', ['eventType', 'eventType']),
  list('TaskListeners', 'listeners', 'taskListener', ['eventType', 'eventType'], 'Zeebe__TaskListeners'),
];

export const modelOf = (element: Part) => element.businessObject ?? element;

export const extensionsOf = (element: Part) =>
  modelOf(element).get<Part | undefined>('extensionElements')?.get<Part[]>('values') ?? [];

export const extensionOf = (element: Part, type: string) => extensionsOf(element).find(({ $type }) => $type === type);

export const eventDefinitionOf = (element: Part) =>
  modelOf(element).get<Part[] | undefined>('eventDefinitions')?.[0]?.$type;

/** Whether the element is of the type that the template would give it. */
export const hasTypeOf = (element: Part, { elementType }: Template) =>
  modelOf(element).$type === elementType?.value && eventDefinitionOf(element) === elementType.eventDefinition;

/** Whether a property is bound to this extension element, for example `zeebe:taskDefinition` to `zeebe:TaskDefinition`. */
export const bindsExtension = (properties: Property[], type: string) =>
  properties.some(({ binding }) => `${binding.type}:`.toLowerCase().startsWith(`${type.toLowerCase()}:`));

/** The index of the property that is bound to an item, or -1. */
export const indexOfBinding = (properties: Property[], { binding: type, key, name }: List, item: Part) =>
  properties.findIndex(
    ({ binding, value }) =>
      binding.type === type &&
      binding[key[1]] === item.get(key[0]) &&
      (name !== 'listeners' || value === item.get('type')),
  );

/** The items that no property is bound to. Of several items with the same key, a property has only the first. */
export function unbound(properties: Property[], of: List, items: Part[]) {
  const indexes = items.map((item) => indexOfBinding(properties, of, item));
  return items.filter((_, at) => indexes[at]! < 0 || indexes.indexOf(indexes[at]!) < at);
}

/** The properties whose conditions the element meets. */
export const activeProperties = (templates: Templates, element: Part, { properties }: Template) =>
  properties.filter((one) => templates.isConditionMet(element, properties, one));
