// What a file is reduced to for a comparison.

export interface Property {
  /** In the words of a modeler, such as `Job type`. */
  label: string;
  value: string;
  /** The name of the element that the value refers to. */
  shown?: string | undefined;
  /** Instead of a value: the names of the entries of a list, by their keys. */
  order?: Map<string, string>;
  /** Says what or where an element is. It is not listed for an added or removed one. */
  isInHeading?: boolean;
  /** The XML names of the elements that lead to the value, and of its attribute, separated by dots. */
  place?: string;
}

/** An element of a diagram, a rule, a field, or the file itself. */
export interface Item {
  id: string;
  title: string;
  /** Such as `Service task`. */
  type: string;
  /** By a key that is equal in both versions. */
  properties: Map<string, Property>;
  /** Changes with its position, size and color. */
  drawing?: string | undefined;
  /** A message, error, signal or escalation whose properties belong to the elements that use it. */
  isListedElsewhere?: boolean;
}

/** `serviceTask` becomes `Service task`. */
export const spelled = (name: string) =>
  name
    .replace(/(?<=[a-z])[A-Z](?=[a-z])/g, (letter) => ` ${letter.toLowerCase()}`)
    .replace(/\bid\b/, 'ID')
    .replace(/^./, (letter) => letter.toUpperCase());

/** The key, with a number if it is taken. */
export function freeKey(key: string, taken: ReadonlyMap<string, unknown>) {
  let free = key;
  for (let number = 2; taken.has(free); number++) free = `${key} (${number})`;
  return free;
}
