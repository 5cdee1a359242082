// Between an instance's variables and the data of form-js, which rounds long numbers and gives only what it shows.
import { isLongNumber, parse } from '../api/json';
import type { Component } from './schema';

export type Variables = Record<string, unknown>;
export type Path = (string | number)[];

/** In a row of a dynamic list: its place in the variable, since rows are added and removed. */
const ROW = '_skepRow';
const MINUTES_A_DAY = 1440;

export const isObject = (value: unknown): value is Variables =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !isLongNumber(value);

const member = (of: unknown, name: string | number) =>
  typeof of === 'object' && of !== null && Object.hasOwn(of, name) ? (of as Variables)[name] : undefined;

/** Whether two values are the same JSON, whatever the order of their members. */
export function isSame(one: unknown, other: unknown): boolean {
  const areAlike = [isObject, Array.isArray].some((is) => is(one) && is(other));
  if (!areAlike) return JSON.stringify(one) === JSON.stringify(other);
  const names = new Set([...Object.keys(one as object), ...Object.keys(other as object)]);
  return [...names].every((name) => isSame(member(one, name), member(other, name)));
}

export const valueAt = (data: unknown, path: Path) => path.reduce(member, data);

/** A copy with another value at a path. */
export function withValueAt(holder: unknown, [name, ...rest]: Path, value: unknown): unknown {
  if (name === undefined) return value;
  const inner = withValueAt(member(holder, name), rest, value);
  if (Array.isArray(holder)) return Object.assign([...holder], { [name]: inner });
  return { ...(isObject(holder) ? holder : {}), [name]: inner };
}

/**
 * The data with what a draft has for the fields that can be changed. A draft holds whole variables, whose other members
 * may be outdated: the form would show these, and send the current ones.
 */
export function withDraft({ components = [] }: Component, data: unknown, draft: unknown): unknown {
  return components.reduce((result, one) => {
    const path = (one.key ?? one.path)?.split('.') ?? [];
    const [own, drafted] = [valueAt(result, path), valueAt(draft, path)];
    if (drafted === undefined) return result;
    if (one.key) return one.disabled || one.readonly === true ? result : withValueAt(result, path, drafted);
    if (!one.isRepeating) return withValueAt(result, path, withDraft(one, own, drafted));
    const rows = (Array.isArray(drafted) ? drafted : []).map((row) =>
      withDraft(one, member(own, member(row, ROW) as number) ?? {}, row),
    );
    return withValueAt(result, path, rows);
  }, data);
}

/** Where a value of the form's data was before rows were added or removed. A new row has the index -1. */
export const originalPath = (data: unknown, path: Path) =>
  path.map((step, at) =>
    typeof step === 'number' ? ((member(valueAt(data, path.slice(0, at + 1)), ROW) as number | undefined) ?? -1) : step,
  );

const mapMembers = (object: Variables, change: (value: unknown, name: string) => unknown) =>
  Object.fromEntries(Object.entries(object).map(([name, value]) => [name, change(value, name)]));

/** Whether it is the digits of a whole number that JavaScript would round. */
export const isLongInteger = (value: unknown): value is string =>
  typeof value === 'string' && /^-?[1-9]\d*$/.test(value) && !Number.isSafeInteger(Number(value));

/** One filling of a form: what goes in, and what is sent. */
export class Values {
  readonly #variables: Variables;
  /** Long numbers by what form-js has in their place. */
  readonly #long = new Map<unknown, unknown>();
  /** The variables for form-js. Long whole numbers are texts in it, so that they are shown as they are. */
  readonly data: Variables;

  constructor(schema: Component, variables: Variables) {
    this.#variables = variables;
    this.data = this.#plain(variables) as Variables;
    prepare(schema, this.data);
  }

  #plain(value: unknown): unknown {
    if (Array.isArray(value)) return value.map((one) => this.#plain(one));
    if (isObject(value)) return mapMembers(value, (one) => this.#plain(one));
    if (!isLongNumber(value)) return value;
    const instead = isLongInteger(value.rawJSON) ? value.rawJSON : Number(value.rawJSON);
    this.#long.set(instead, value);
    return instead;
  }

  /**
   * The variables to send. What the form does not show of an object or a row stays as it was.
   *
   * @param data all that form-js holds
   * @param fields the fields that are shown, with their values
   * @param lists the paths of the dynamic lists that are shown
   */
  toSend(data: Variables, fields: { path: Path; field: Component; value: unknown }[], lists: Path[]): Variables {
    const root: Branch = { members: new Map() };
    for (const path of lists) branchAt(root, path).isList = true;
    for (const { path, field, value } of fields) {
      const branch = branchAt(root, path);
      branch.leaf = { field, value };
      branch.isWritten ||= field.readonly !== true;
    }
    return Object.fromEntries(
      [...root.members].map(([name, branch]) => [
        name,
        this.#merged(branch, member(data, name), member(this.#variables, name)),
      ]),
    );
  }

  #merged({ leaf, isWritten, isList, members }: Branch, now: unknown, before: unknown): unknown {
    // form-js converts or empties a value that does not fit its field, also where that only shows it.
    if (leaf && !isWritten && before !== undefined) return before;
    if (leaf) return this.#ofField(leaf.field, leaf.value, before);
    if (isList) {
      return (Array.isArray(now) ? now : []).map((row, at) => {
        const place = member(row, ROW);
        const branch = members.get(String(at)) ?? { members: new Map() };
        return this.#merged(branch, row, typeof place === 'number' ? member(before, place) : undefined);
      });
    }
    const entered = [...members].map(([name, branch]) => [
      name,
      this.#merged(branch, member(now, name), member(before, name)),
    ]);
    // A key such as `lines.0.price` leads into a list.
    if (Array.isArray(now)) return Object.assign(Array.isArray(before) ? [...before] : [], Object.fromEntries(entered));
    return { ...(isObject(before) ? before : {}), ...Object.fromEntries(entered) };
  }

  #ofField(field: Component, value: unknown, before: unknown) {
    const { type, serializeToString } = field;
    if (type === 'datetime' && isSameDate(field, value, before)) return before;
    const isText = type === 'textfield' || type === 'textarea' || serializeToString;
    if (isText) return value ?? null;
    return type === 'number' && isLongInteger(value) ? parse(value) : this.#exact(value ?? null, before);
  }

  #exact(value: unknown, before: unknown): unknown {
    if (value === before) return value;
    if (isLongNumber(before) && value === Number(before.rawJSON)) return before;
    if (Array.isArray(value)) return value.map((one, at) => this.#exact(one, member(before, at)));
    // Dates of FEEL are objects too, which write themselves.
    if (!isObject(value) || typeof value.toJSON === 'function') return this.#long.get(value) ?? value;
    const { [ROW]: _, ...own } = value;
    return mapMembers(own, (one, name) => this.#exact(one, member(before, name)));
  }
}

interface Branch {
  members: Map<string, Branch>;
  leaf?: { field: Component; value: unknown };
  /** Whether any of the fields with this key can change it. */
  isWritten?: boolean;
  isList?: boolean;
}

const branchAt = (root: Branch, path: Path) =>
  path.map(String).reduce((branch, name) => {
    if (!branch.members.has(name)) branch.members.set(name, { members: new Map() });
    return branch.members.get(name)!;
  }, root);

/** form-js empties a date with a named zone, as FEEL writes it, and one that has more or less than its field shows. */
function readableDate({ subtype }: Component, text: string) {
  const day = /^\d{4}-\d\d-\d\d(?=T|$)/.exec(text)?.[0];
  if (!day || subtype === 'time') return text;
  if (subtype === 'date') return day;
  return text === day ? `${day}T00:00` : text.replace(/\[.+\]$/, '');
}

/** A field shows a time without its seconds and in the browser's zone, and a date without its time. */
function isSameDate(field: Component, value: unknown, before: unknown) {
  if (typeof value !== 'string' || typeof before !== 'string') return false;
  const isTime = field.subtype === 'time';
  const minute = (text: string) =>
    Math.floor(Date.parse(isTime ? `${new Date().toJSON().slice(0, 10)}T${text}` : text) / 60_000);
  const apart = minute(value) - minute(readableDate(field, before));
  return (isTime ? apart % MINUTES_A_DAY : apart) === 0;
}

/** Marks the rows of lists, and makes dates readable. */
function prepare({ components = [] }: Component, scope: unknown) {
  for (const one of components) {
    if (one.type === 'datetime' && one.key) {
      const path = one.key.split('.');
      const [holder, value] = [valueAt(scope, path.slice(0, -1)), valueAt(scope, path)];
      if (typeof value === 'string') (holder as Variables)[path.at(-1)!] = readableDate(one, value);
    }
    if (!one.components) continue;
    const inner = one.path ? valueAt(scope, one.path.split('.')) : scope;
    if (!one.isRepeating) prepare(one, inner);
    else if (Array.isArray(inner)) {
      inner.forEach((row, at) => isObject(row) && prepare(one, Object.assign(row, { [ROW]: at })));
    }
  }
}
