// The fields of a form, with their properties.
import { isLongNumber, parse } from '../api/json';
import { freeKey, type Item, type Property, spelled } from './items';

type Component = Record<string, unknown>;

const isObject = (value: unknown): value is Component =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !isLongNumber(value);

const titleOf = ({ label, key, path, id }: Component) => String(label || key || path || id || '');

/** Throws if the text is not a JSON object. */
export function formItems(text: string): Map<string, Item> {
  const form = parse(text);
  if (!isObject(form)) throw new Error('The form is not a JSON object.');
  const items = new Map<string, Item>();

  function add(component: Component, key: string, parent?: [key: string, title: string]) {
    const { layout, components, ...rest } = component;
    const isContainer = Array.isArray(components) && components.every(isObject);
    const properties = new Map<string, Property>();
    flatten(isContainer || components === undefined ? rest : { ...rest, components }, [], properties);
    const title = titleOf(component);
    const type = parent ? spelled(String(component.type)) : 'Form';
    items.set(key, { id: key, title, type, properties, drawing: JSON.stringify(layout ?? {}) });
    if (parent) properties.set('inside', { label: 'Inside', value: parent[0], shown: parent[1], isInHeading: true });
    if (!isContainer) return;
    const order = new Map<string, string>();
    for (const child of components) {
      const childKey = freeKey(String(child.id ?? child.key ?? child.type), items);
      order.set(childKey, titleOf(child));
      add(child, childKey, [key, title]);
    }
    properties.set('order', { label: 'Order of fields', value: '', order });
  }

  add(form, '');
  return items;
}

function flatten(value: unknown, path: string[], into: Map<string, Property>) {
  if (isObject(value) && Object.keys(value).length)
    for (const [name, inner] of Object.entries(value)) flatten(inner, [...path, name], into);
  else
    into.set(JSON.stringify(path), {
      label: path.map(spelled).join(': '),
      value: JSON.stringify(value),
      shown: typeof value === 'string' ? value : JSON.stringify(value),
      isInHeading: /^(id|type)$/.test(String(path)),
    });
}
