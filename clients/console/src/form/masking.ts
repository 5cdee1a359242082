// What masked variables mean for one filling of a form: which fields are hidden, and which values must not be sent.
import type { Masks, MemberUpdate } from '../api/types';
import { isHiddenValue, mayReplace } from '../app/masks';
import { type Place, referencesTo, replaceUnknown } from './references';
import type { Component } from './schema';
import { isObject, isSame, originalPath, type Path, valueAt, type Variables, withValueAt } from './values';

/** In a draft: the new values of masked fields, by their paths. Apart from the variables, of which they are parts. */
const REPLACED = '_skepReplaced';

/** A component in its place. */
interface Binding {
  field: Component;
  /** Of its value, from the variable on, without the indexes of rows. Empty if it has no value. */
  path: string[];
  /** The same from its row on, if it is in a dynamic list. */
  inRow: string[];
  place: Place;
  /** The outermost dynamic list around it. */
  list?: Binding;
  /** What hides it or makes it read-only, also of the containers around it. */
  conditions: { expression: string; place: Place }[];
}

const isBlank = (value: unknown) => ['null', '""', '[]'].includes(JSON.stringify(value ?? null));
const startsWith = (path: string[], start: string[]) => start.every((step, at) => path[at] === step);

/** The expression or template from which a component has its value, its options or its content. */
const sourceOf = ({ expression, valuesExpression, valuesKey, dataSource, source, url }: Component) =>
  expression ?? (valuesKey ? `=${valuesKey}` : valuesExpression) ?? dataSource ?? source ?? url ?? '';

export class Masking {
  readonly mask: string;
  readonly mayReplace: boolean;
  readonly #names: Set<string>;
  readonly #bindings = new Map<string, Binding>();
  readonly #checking = new Set<Binding>();
  /** The paths of the masked fields that the user has chosen to replace. */
  #open = new Set<string>();
  #openAtFirst: string[] = [];
  /** All that form-js holds now. */
  data: () => Variables = () => ({});
  /** What it would hold if the user had entered nothing. */
  untouched: Variables = {};

  constructor(schema: Component, variables: Variables, masks: Masks) {
    this.mask = masks.mask;
    this.mayReplace = mayReplace(masks);
    this.#bind(schema, { field: schema, path: [], inRow: [], place: { lists: 0 }, conditions: [] });
    // A field of a variable that does not exist yet hides nothing, but the server may not take its value either.
    const locked = this.mayReplace ? [] : [...this.#bindings.values()].flatMap(({ path }) => path.slice(0, 1));
    const names = [...Object.keys(variables), ...locked];
    this.#names = new Set(names.filter((name) => isHiddenValue(masks, name, variables[name])));
  }

  #bind({ components = [] }: Component, around: Binding) {
    for (const field of components) {
      const steps = (field.key ?? field.path)?.split('.') ?? [];
      const own = [field.conditional?.hide, field.readonly].filter((one) => typeof one === 'string');
      const conditions = [...around.conditions, ...own.map((expression) => ({ expression, place: around.place }))];
      const [path, inRow] = [around.path.concat(steps), around.inRow.concat(steps)];
      const binding = { ...around, field, path, inRow, conditions };
      this.#bindings.set(field.id, field.key || field.isRepeating ? binding : { ...binding, path: [] });
      const rows = { inRow: [], place: { lists: around.place.lists + 1 }, list: around.list ?? binding };
      this.#bind(field, field.isRepeating ? { ...binding, ...rows } : binding);
    }
  }

  /** Whether no variable is masked. */
  get isEmpty() {
    return !this.#names.size;
  }

  /** Form-js never gets a mask, which it would convert or fail at. */
  withoutMasked = (variables: Variables) =>
    Object.fromEntries(Object.entries(variables).filter(([name]) => !this.#names.has(name)));

  // ---- drafts

  /** The data that a draft puts over the variables. Opens the fields that it replaces. */
  restore({ [REPLACED]: replaced, ...draft }: Variables, data: Variables): Variables {
    const restored = this.withoutMasked(draft);
    for (const [key, value] of Object.entries(isObject(replaced) ? replaced : {})) {
      const [name = '', ...members] = key.split('.');
      // The user's permissions may have changed since.
      if (this.#names.has(name) ? !this.mayReplace : isBlank(value)) continue;
      restored[name] = withValueAt(restored[name] ?? valueAt(data, [name]), members, value);
      if (this.#names.has(name)) this.#open.add(key);
    }
    this.#openAtFirst = [...this.#open];
    return restored;
  }

  /** The draft for the variables that the user has changed. */
  draftOf(changed: Variables, data = this.data()): Variables {
    const replaced = [...this.#open].map((key) => [key, valueAt(data, key.split('.')) ?? null]);
    return { ...this.withoutMasked(changed), ...(replaced.length ? { [REPLACED]: Object.fromEntries(replaced) } : {}) };
  }

  reset() {
    this.#open = new Set(this.#openAtFirst);
  }

  // ---- fields of masked variables

  /** Whether a field, or a dynamic list as a whole, stands for a masked value. */
  isMasked(id: string) {
    const { path, list } = this.#bindings.get(id) ?? { path: [] };
    return !list && path.length > 0 && this.#names.has(path[0]!);
  }

  isOpen = (id: string) => this.#open.has(this.#bindings.get(id)!.path.join('.'));

  setOpen(id: string, isOpen: boolean) {
    this.#open[isOpen ? 'add' : 'delete'](this.#bindings.get(id)!.path.join('.'));
  }

  #isEntered(binding: Binding, value = valueAt(this.data(), binding.path)) {
    return this.#open.has(binding.path.join('.')) && !isBlank(value) && !this.#lacksSource(binding);
  }

  // ---- what depends on them

  /** Whether an expression reads a masked value that the user has not replaced, or something derived from one. */
  isUnknown(expression: string, place: Place, isStored = false): boolean {
    const all = [...this.#bindings.values()].filter(({ path }) => path.length);
    for (const name of this.#names) {
      for (const { members, isOfRow } of referencesTo(name, expression, place)) {
        const covers = (one: Binding) => !one.list && startsWith([name, ...members], one.path) && this.#isEntered(one);
        if (!isOfRow && !all.some(covers)) return true;
      }
    }
    return all.some((one) => {
      // An object with an outdated member can be shown, but nothing that is stored may be computed from it.
      const reads = ([name = '', ...rest]: string[], ofRow: boolean) =>
        referencesTo(name, expression, place).some(
          ({ members, isOfRow }) =>
            isOfRow === ofRow && (startsWith(members, rest) || (isStored && startsWith(rest, members))),
        );
      return (reads(one.path, false) || (!!one.list && reads(one.inRow, true))) && this.#lacksSource(one);
    });
  }

  /** The template with the mask in place of what is unknown. */
  masked = (template: string, { lists }: Place, isStored = false) =>
    replaceUnknown(template, this.mask, (expression, loops) => this.isUnknown(expression, { lists, loops }, isStored));

  /** Whether the value, the options or the content of a component cannot be determined. */
  lacksSource(id: string) {
    const binding = this.#bindings.get(id);
    return !!binding && this.#lacksSource(binding);
  }

  #lacksSource(binding: Binding) {
    const { field, place } = binding;
    const source = sourceOf(field);
    // Expression fields may read each other in a circle.
    if (!source || this.#checking.has(binding)) return false;
    this.#checking.add(binding);
    const isComputed = field.type === 'expression';
    const lacks = this.masked(source, place, isComputed) !== source || (isComputed && this.#mayNotApply(binding));
    this.#checking.delete(binding);
    return lacks;
  }

  #mayNotApply = ({ conditions }: Binding) => conditions.some((one) => this.isUnknown(one.expression, one.place));

  // ---- sending

  /** Whether the value of a field, or of a dynamic list, is neither validated nor sent. */
  isWithheld(id: string, path: Path, value: unknown): boolean {
    const binding = this.#bindings.get(id);
    if (!binding || this.isEmpty) return false;
    if (this.isMasked(id)) return !this.#isEntered(binding, value ?? null);
    if (binding.list && this.isMasked(binding.list.field.id) && !this.#isEntered(binding.list)) return true;
    if (this.#lacksSource(binding)) return true;
    const showsUnknown = [...this.#bindings.values()].some(
      (one) => isSame(one.path, binding.path) && this.#lacksSource(one),
    );
    if (showsUnknown && binding.field.readonly === true) return true;
    // A user who sees all values might not get this field, so only an entry counts.
    const isUntouched = () => isSame(value, valueAt(this.untouched, originalPath(this.data(), path)));
    return (showsUnknown || this.#mayNotApply(binding)) && isUntouched();
  }

  /**
   * Takes members of masked variables out of what a form gives, which has only those that were entered.
   *
   * @param ids of the fields and lists that are sent
   */
  split(entered: Variables, ids: string[]): { variables: Variables; memberUpdates: MemberUpdate[] } {
    const paths = ids.filter((id) => this.isMasked(id)).map((id) => this.#bindings.get(id)!.path);
    const members = [...new Set(paths.filter((path) => path.length > 1).map((path) => path.join('.')))];
    const memberUpdates = members.map((key) => key.split('.')).map((path) => ({ path, value: valueAt(entered, path) }));
    const isWhole = ([name]: [string, unknown]) => !memberUpdates.some(({ path }) => path[0] === name);
    return { variables: Object.fromEntries(Object.entries(entered).filter(isWhole)), memberUpdates };
  }
}
