// The variables that a model defines between a scope of a real instance and one of its expressions.

/** A variable of the draft. It has a source in FEEL, or else a reason why the instance cannot give its value. */
export type Binding = { name: string } & ({ source: string } | { reason: string });

export interface Mapping {
  target: string;
  /** FEEL, without the equals sign. */
  source: string;
}

export const child = (element: Element | undefined, name: string) =>
  [...(element?.children ?? [])].find((one) => one.localName === name);

export const extension = (element: Element | undefined, name: string) =>
  child(child(element, 'extensionElements'), name);

export const loopOf = (element: Element | undefined) =>
  extension(child(element, 'multiInstanceLoopCharacteristics'), 'loopCharacteristics');

/** The engine ignores the mappings of other elements. */
export const hasMappings = ({ localName }: Element) => !/^(task|manualTask|process|\w+Gateway)$/.test(localName);

export function mappingsOf(element: Element | undefined, direction: 'input' | 'output'): Mapping[] {
  if (!element || !hasMappings(element)) return [];
  return [...(extension(element, 'ioMapping')?.children ?? [])]
    .filter((one) => one.localName === direction)
    .map((one) => {
      const source = one.getAttribute('source') ?? '=null';
      return {
        target: one.getAttribute('target') ?? '',
        source: source.startsWith('=') ? source.slice(1) : JSON.stringify(source),
      };
    });
}

export const rootOf = ({ target }: Mapping) => target.split('.')[0]!;

/** The variables that an element creates for itself when it starts. */
export function localsOf(element: Element | undefined) {
  const loop = loopOf(element);
  const ofLoop = loop ? ['loopCounter', loop.getAttribute('inputElement'), loop.getAttribute('outputCollection')] : [];
  return [...ofLoop.filter((name) => name !== null), ...mappingsOf(element, 'input').map(rootOf)];
}

/** Equal for two versions of an element if they create the same variables. */
export const localsText = (element: Element | undefined) =>
  JSON.stringify([localsOf(element), mappingsOf(element, 'input'), loopOf(element)?.getAttribute('inputCollection')]);

export const unknown = (names: string[], reason: string): Binding[] => names.map((name) => ({ name, reason }));

/** What the mapping at an index reads of the other ones; without an index, what all of them give. */
export function bindingsOf(mappings: Mapping[], index?: number): Binding[] {
  const nested = 'a mapping to a nested or repeated target sets';
  const own = index === undefined ? undefined : mappings[index];
  const earlier = mappings.slice(0, index);
  // Mappings into one object count as one entry, and read each other by their last names.
  if (own && earlier.some((one) => rootOf(one) === rootOf(own)))
    return unknown(
      mappings.filter((one) => one !== own).flatMap(({ target }) => target.split('.')),
      nested,
    );
  return earlier.map((one) => {
    const name = rootOf(one);
    const isPlain = name === one.target && mappings.filter((other) => rootOf(other) === name).length === 1;
    return isPlain ? { name, source: one.source } : { name, reason: nested };
  });
}

/** A variable holds JSON, so a date that a mapping gives is read as a string. */
export const stored = (name: string): Binding => ({ name, source: `from json(to json(\`${name}\`))` });

/** Whether an expression may read a variable. */
function mentions(expression: string, name: string) {
  const code = expression.includes('juel(') ? expression : expression.replace(/"(\\.|[^"\\])*"/g, '""');
  const pattern = name.replace(/[^\p{L}\p{N}_]/gu, '.');
  return name !== '' && new RegExp(`(?<![\\p{L}\\p{N}_]|[^.]\\.)${pattern}(?![\\p{L}\\p{N}_]|\\s*:)`, 'u').test(code);
}

/**
 * The expression together with the bindings that it needs, and the names that it reads from them; or why it cannot be
 * evaluated. A later binding hides an earlier one.
 */
export function bind(
  expression: string,
  bindings: Binding[],
): { expression: string; names: string[] } | { obstacle: string } {
  let whole = expression;
  // Each part with the names that are defined around it.
  const parts = [{ text: expression, defined: new Set<string>() }];
  for (const binding of bindings.toReversed()) {
    const { name } = binding;
    if (!parts.some(({ text, defined }) => !defined.has(name) && mentions(text, name))) continue;
    if ('reason' in binding) return { obstacle: `It depends on “${name}”, which ${binding.reason}.` };
    for (const { defined } of parts) defined.add(name);
    parts.push({ text: binding.source, defined: new Set() });
    // A source may end with a comment.
    whole = `{${JSON.stringify(name)}: ${binding.source}\n, __result: ${whole}\n}.__result`;
  }
  return { expression: whole, names: [...parts[0]!.defined].filter((name) => mentions(expression, name)) };
}
