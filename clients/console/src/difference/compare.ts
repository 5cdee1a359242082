// Compares two versions of a file, element by element and property by property.
import type { Kind } from '../editor/editing';
import { formItems } from './form';
import type { Item, Property } from './items';
import { parseModel, xmlItems } from './xml';

export interface PropertyChange {
  label: string;
  /** Null if that version does not have the property. */
  before: string | null;
  after: string | null;
}

export interface Change extends Pick<Item, 'id' | 'title' | 'type'> {
  /** A `moved` element differs only in its drawing. */
  kind: 'added' | 'removed' | 'changed' | 'moved';
  properties: PropertyChange[];
}

/** In the order of the later file, followed by what was removed. Throws if a file cannot be parsed. */
export function compare(kind: Kind, before: string, after: string): Change[] {
  const [old, now] = kind === 'form' ? [formItems(before), formItems(after)] : modelItems(before, after);
  const changes: Change[] = [];
  for (const key of new Set([...now.keys(), ...old.keys()])) {
    const [was, is] = [old.get(key), now.get(key)];
    if (was?.isListedElsewhere || is?.isListedElsewhere) continue;
    const { id, title, type } = (is ?? was)!;
    const properties = differences(was?.properties, is?.properties);
    if (!was || !is) changes.push({ id, title, type, kind: was ? 'removed' : 'added', properties });
    else if (properties.length) changes.push({ id, title, type, kind: 'changed', properties });
    else if (was.drawing && is.drawing && was.drawing !== is.drawing)
      changes.push({ id, title, type, kind: 'moved', properties });
  }
  return changes;
}

function modelItems(before: string, after: string) {
  const files = [parseModel(before), parseModel(after)] as const;
  const hasOneProcess = files.every((file) => file.getElementsByTagNameNS('*', 'process').length === 1);
  return [xmlItems(files[0], hasOneProcess), xmlItems(files[1], hasOneProcess)] as const;
}

function differences(old?: Map<string, Property>, now?: Map<string, Property>): PropertyChange[] {
  return [...new Set([...(now?.keys() ?? []), ...(old?.keys() ?? [])])].flatMap((key) => {
    const [was, is] = [old?.get(key), now?.get(key)];
    const { label, order, isInHeading } = (is ?? was)!;
    if (order) return was?.order && is?.order ? reordering(label, was.order, is.order) : [];
    if (was?.value === is?.value || (isInHeading && !(old && now))) return [];
    // Two elements can have the same name.
    const isAmbiguous = was?.shown === is?.shown;
    const text = (one?: Property) => (one ? (isAmbiguous ? one.value : (one.shown ?? one.value)) : null);
    return [{ label, before: text(was), after: text(is) }];
  });
}

/** An entry that is only in one list does not change the order. */
function reordering(label: string, old: Map<string, string>, now: Map<string, string>) {
  const [was, is] = [[...old.keys()].filter((key) => now.has(key)), [...now.keys()].filter((key) => old.has(key))];
  if (was.every((key, at) => key === is[at])) return [];
  const text = (keys: string[]) => keys.map((key) => old.get(key)).join(', ');
  return [{ label, before: text(was), after: text(is) }];
}
