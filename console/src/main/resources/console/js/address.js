// The address holds the whole view, so that a link is a saved view: `#/instances?process=order&state=active`.

/** @typedef {{path: string[], query: URLSearchParams}} Address */

/** @param {string} hash @returns {Address} */
export function parse(hash) {
  const text = hash.replace(/^#?\/?/, '');
  const cut = text.indexOf('?');
  const path = (cut < 0 ? text : text.slice(0, cut)).split('/').filter(Boolean).map(decode);
  return { path, query: new URLSearchParams(cut < 0 ? '' : text.slice(cut + 1)) };
}

/** @param {string} part */
function decode(part) {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

/** @typedef {Record<string, string | number | boolean | string[] | null | undefined>} Query */

/** Values that are empty are left out. @param {string | string[]} path @param {Query | URLSearchParams} [query] */
export function to(path, query = {}) {
  const parts = (Array.isArray(path) ? path : [path]).map(encodeURIComponent).join('/');
  const search = query instanceof URLSearchParams ? query : new URLSearchParams();
  if (!(query instanceof URLSearchParams)) {
    for (const [name, value] of Object.entries(query)) {
      for (const one of Array.isArray(value) ? value : [value]) if (one || one === 0) search.append(name, String(one));
    }
  }
  const text = search.toString();
  return `#/${parts}${text ? `?${text}` : ''}`;
}

/** The same view with some of its query changed; an empty value takes a part away. @param {Address} address @param {Query} changes */
export function changed(address, changes) {
  const query = new URLSearchParams(address.query);
  for (const [name, value] of Object.entries(changes)) {
    query.delete(name);
    for (const one of Array.isArray(value) ? value : [value]) if (one || one === 0) query.append(name, String(one));
  }
  return to(address.path, query);
}

/** Goes there. `quietly` leaves no step in the history. @param {string} address @param {boolean} [quietly] */
export function go(address, quietly = false) {
  if (!quietly) {
    location.hash = address;
    return;
  }
  history.replaceState(null, '', address);
  window.dispatchEvent(new HashChangeEvent('hashchange'));
}
