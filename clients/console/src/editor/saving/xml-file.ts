// A library writes a whole file in its own order and spelling. This finds what the user has changed in the library's
// output, and changes only that in the file's own text.
import { longestRising, pairUp } from './pairs';
import { type Attribute, idOf, isDeclaration, keyOf, meaningOf, type Part, partsIn, readXml } from './xml';
import { type Edited, writeXml } from './xml-writer';

const pairChildren = (parent: Part, other: Part) =>
  pairUp(parent.children, other.children, idOf, keyOf, ({ name }) => name);
const attributeOf = ({ attributes }: Part, name: string) => attributes.find((one) => one.name === name);

export class XmlFile {
  readonly #text: string;
  readonly #baseline: string;
  #read?: { file: ReturnType<typeof readXml>; baseline: Part };
  /** Whether the file is exactly the baseline without its additions. Otherwise they are all stored. */
  #mayOmit = true;
  /** For each part of the baseline, that of the file. The rest was added by opening the file. */
  readonly #sources = new Map<Part, Part>();

  /** `baseline` is the output before any change. It may have more than the file, such as a layout, but not less. */
  constructor(text: string, baseline: string) {
    this.#text = text;
    this.#baseline = baseline;
  }

  /**
   * The file's text with the changes from the baseline to `output`. The result is read again and compared. If it would mean
   * anything else, or the file declares entities, this returns `output` itself.
   */
  textOf(output: string) {
    try {
      const { file, baseline } = this.#read ?? this.#open();
      const now = readXml(output).root;
      const referenced = new Set<string>();
      // An addition is needed once the file refers to it, and may refer to further ones.
      for (;;) {
        const omittedIds: string[] = [];
        const edited = this.#edit(now, baseline, referenced, omittedIds);
        const references = referencesIn(edited);
        const needed = omittedIds.filter((id) => references.has(id));
        for (const id of needed) referenced.add(id);
        if (needed.length) continue;
        const text = file.prolog + writeXml(edited, file.root) + file.epilog;
        return keyOf(readXml(text).root) === keyOf(edited) ? text : output;
      }
    } catch (error) {
      if (error instanceof SyntaxError) return output;
      throw error;
    }
  }

  #open() {
    const [file, baseline] = [readXml(this.#text), readXml(this.#baseline).root];
    this.#sources.set(baseline, file.root);
    for (const [part, source] of this.#sources)
      for (const [child, match] of pairChildren(part, source)) this.#sources.set(child, match);
    this.#read = { file, baseline };
    this.#mayOmit = keyOf(this.#edit(baseline, baseline, new Set(), [])) === keyOf(file.root);
    return this.#read;
  }

  /** `now` without the additions that the user has not changed, because opening the file will add them again. */
  #edit(now: Part, before: Part | undefined, referenced: Set<string>, omittedIds: string[]): Edited {
    const source = before && this.#sources.get(before);
    if (!source) return now;
    const pairs = pairChildren(now, before);

    const added = now.children.filter((one) => pairs.has(one) && !this.#sources.has(pairs.get(one)!));
    const addedIds = added.flatMap(partsIn).flatMap((one) => idOf(one) ?? []);
    // A layout is stored completely or not at all.
    const isUntouched =
      this.#mayOmit &&
      added.length > 0 &&
      (before === this.#read!.baseline
        ? added.length === before.children.filter((one) => !this.#sources.has(one)).length &&
          added.every((one) => keyOf(one) === keyOf(pairs.get(one)!))
        : keyOf(now) === keyOf(before));
    const omitted = new Set(isUntouched && !addedIds.some((id) => referenced.has(id)) ? added : []);
    if (omitted.size) for (const id of addedIds) omittedIds.push(id);

    const isAdded = (one: Attribute) => {
      const was =
        this.#mayOmit && now.name === before.name && !attributeOf(source, one.name) && attributeOf(before, one.name);
      if (!was || isDeclaration(one) || meaningOf(was) !== meaningOf(one) || referenced.has(one.value)) return false;
      if (one.name === '{}id') omittedIds.push(one.value);
      return true;
    };
    const attributes = now.attributes.filter((one) => !isAdded(one));

    const kept = now.children.filter((one) => !omitted.has(one));
    const children = kept.map((one) => this.#edit(one, pairs.get(one), referenced, omittedIds));
    const ranks = new Map(before.children.map((one, at) => [one, at]));
    const rankOf = new Map(children.map((one, at) => [one, ranks.get(pairs.get(kept[at]!)!)!]));
    const unmoved = longestRising(
      children.filter((one) => one.source),
      (one) => rankOf.get(one)!,
    );
    return { ...now, attributes, children, source, unmoved };
  }
}

function referencesIn(root: Part) {
  const values = partsIn(root).flatMap(({ attributes, value }) => [value, ...attributes.map((one) => one.value)]);
  return new Set(values.map((value) => value.slice(value.lastIndexOf('#') + 1).trim()));
}
