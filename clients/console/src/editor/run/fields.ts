// The variables that a form writes.
import type { Component } from '../../form/schema';

/** Undefined if the text is not JSON. */
export function formIn(text: string) {
  try {
    return (JSON.parse(text) as Component | null) ?? undefined;
  } catch {
    return undefined;
  }
}

/** As paths with dots, like `Forms.java`. A form does not submit a disabled field. */
export function fieldsOf(container: Component | undefined, prefix = ''): string[] {
  const components = Array.isArray(container?.components) ? container.components : [];
  return components
    .filter((one) => one && one.disabled !== true)
    .flatMap((one) => [
      ...(one.key ? [prefix + one.key] : []),
      ...fieldsOf(one, one.path ? `${prefix}${one.path}.` : prefix),
    ]);
}

export const rootOf = (path: string) => path.split('.')[0]!;
