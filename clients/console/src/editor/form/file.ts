// Applies the user's changes to the file. What form-js exports differs from the file even without a change: it adds
// defaults, rounds long numbers, and sets its own schemaVersion.
import { isLongNumber, parse } from '../../api/json';
import { withJsonValue } from '../saving/json-file';

type Members = Record<string, unknown>;

/** A value as the file has it, and as form-js exported it before any change. */
interface Origin {
  inFile: unknown;
  imported: unknown;
}

const isObject = (value: unknown): value is Members =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !isLongNumber(value);
const isSame = (a: unknown, b: unknown) => JSON.stringify(a) === JSON.stringify(b);
const itemsOf = ({ inFile, imported }: Origin): Origin[] =>
  Array.isArray(imported) && Array.isArray(inFile)
    ? imported.map((item, at) => ({ inFile: inFile[at], imported: item }))
    : [];
const memberOf = ({ inFile, imported }: Origin, name: string): Origin => ({
  inFile: isObject(inFile) ? inFile[name] : undefined,
  imported: isObject(imported) ? imported[name] : undefined,
});

const NEW: Origin = { inFile: undefined, imported: undefined };

const layoutOf = ({ layout }: Members) => (isObject(layout) ? layout : {});

/**
 * Gives each component a row. form-js would make up a new one after each change, draw the component again, and move the
 * focus there from the property that is being typed. Such a row is saved only if another component joins it.
 */
export function withRows<T>(form: T): T {
  const pending: unknown[] = [form];
  for (const one of pending) {
    if (!isObject(one)) continue;
    if (one !== form && !layoutOf(one).row)
      one.layout = { ...layoutOf(one), row: `Row_${crypto.getRandomValues(new Uint32Array(1))[0]!.toString(36)}` };
    if (Array.isArray(one.components)) pending.push(...one.components);
  }
  return form;
}

function withSharedRow(merged: Members, component: Members, siblings: Members[]) {
  const { row } = layoutOf(component);
  const isShared = row && siblings.some((one) => one !== component && layoutOf(one).row === row);
  return isShared ? { ...merged, layout: { ...layoutOf(merged), row } } : merged;
}

export class FormFile {
  readonly #text: string;
  readonly #form: Origin;
  /** Components move between groups, so they are found by ID. */
  readonly #components = new Map<unknown, Origin>();

  /** @param imported what form-js exports right after it has read the text */
  constructor(text: string, imported: unknown) {
    this.#text = text;
    this.#form = { inFile: parse(text), imported };
    const pending = [this.#form];
    for (const component of pending) {
      this.#components.set(memberOf(component, 'id').imported, component);
      pending.push(...itemsOf(memberOf(component, 'components')));
    }
  }

  rename(id: string, newId: string) {
    this.#components.set(newId, this.#components.get(id) ?? NEW);
  }

  /** The text of the file with the changes in this export. Its other lines stay as they are. */
  textOf(exported: unknown) {
    if (isSame(this.#form.imported, exported)) return this.#text;
    return withJsonValue(this.#text, this.#merge(this.#form, exported));
  }

  #merge(origin: Origin, now: unknown, name = ''): unknown {
    if (isSame(origin.imported, now)) return origin.inFile;
    if (Array.isArray(now)) {
      const items = itemsOf(origin);
      const originOf = (item: Members, at: number) =>
        name === 'components'
          ? this.#components.get(item.id)
          : (items.find((one) => isSame(one.imported, item)) ?? items[at]);
      const merged = now.map((item: Members, at) => this.#merge(originOf(item, at) ?? NEW, item));
      return name === 'components' ? merged.map((one, at) => withSharedRow(one as Members, now[at], now)) : merged;
    }
    if (!isObject(now)) return now;
    const names = new Set([...Object.keys(isObject(origin.inFile) ? origin.inFile : {}), ...Object.keys(now)]);
    return Object.fromEntries([...names].map((one) => [one, this.#merge(memberOf(origin, one), now[one], one)]));
  }
}
