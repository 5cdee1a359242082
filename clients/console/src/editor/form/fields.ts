// What the additions to the form editor use of form-js.
import type { Services } from '../links/extensions';

export interface Field {
  id: string;
  type: string;
  key?: string;
  path?: string;
  label?: string;
  dateLabel?: string;
  components?: Field[];
  layout?: { row?: string };
  _parent?: string;
}

export interface Paths {
  getValuePath(field: Field): string[];
  canClaimPath(path: string[], options: object): boolean;
  unclaimPath(path: string[]): void;
}

export const fieldOf = (services: Services, id: string | undefined) =>
  services.get<{ get(id?: string): Field | undefined }>('formFieldRegistry').get(id);

/** This key or path, or the first one with a number that no field in `parent` uses. */
export function freeKey(services: Services, parent: Field, key: string) {
  const paths = services.get<Paths>('pathRegistry');
  const knownAncestorIds: string[] = [];
  for (let one: Field | undefined = parent; one; one = fieldOf(services, one._parent)) knownAncestorIds.push(one.id);
  const isFree = (one: string) =>
    paths.canClaimPath([...paths.getValuePath(parent), ...one.split('.')], { isClosed: true, knownAncestorIds });
  for (let number = 2; ; number++) {
    // No key that begins with `a.` is free if a field has the key `a`.
    const free = [key, `${key}${number}`, key.replace('.', `${number}.`)].find(isFree);
    if (free) return free;
  }
}
