// The address holds the whole view, so that a link is a saved view: `#/instances?process=order&state=active`.
import { store, useStore } from './store';

export interface Address {
  path: string[];
  query: URLSearchParams;
}

export type Query = Record<string, string | number | boolean | string[] | null | undefined>;

export function parse(hash: string): Address {
  const text = hash.replace(/^#?\/?/, '');
  const cut = text.indexOf('?');
  const path = (cut < 0 ? text : text.slice(0, cut)).split('/').filter(Boolean).map(decode);
  return { path, query: new URLSearchParams(cut < 0 ? '' : text.slice(cut + 1)) };
}

function decode(part: string) {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

/** The link to a page. Values that are empty are left out. */
export function to(path: string | string[], query: Query | URLSearchParams = {}) {
  const parts = [path].flat().map(encodeURIComponent).join('/');
  const text = String(query instanceof URLSearchParams ? query : apply(query, new URLSearchParams()));
  return `#/${parts}${text ? `?${text}` : ''}`;
}

/** The same view with some of its query changed; an empty value takes a part away. */
export const changed = (address: Address, changes: Query) =>
  to(address.path, apply(changes, new URLSearchParams(address.query)));

function apply(changes: Query, query: URLSearchParams) {
  for (const [name, value] of Object.entries(changes)) {
    query.delete(name);
    for (const one of [value].flat()) if (one || one === 0) query.append(name, String(one));
  }
  return query;
}

const current = store(parse(''));
let followed = '';

/** Takes the address from the browser. */
export function follow() {
  if (location.hash === followed) return;
  followed = location.hash;
  current.set(parse(followed));
}

/** The address now, for handlers. */
export const address = current.get;
export const useAddress = () => useStore(current);

/** Goes there. `quietly` leaves no step in the history. */
export function go(link: string, quietly = false) {
  if (quietly) history.replaceState(null, '', link);
  else location.hash = link;
  follow();
}
