// The calls of `/v2` that the console makes, like any client.

/** An answer that is not a success, or none at all (status 0). */
export class Problem extends Error {
  /** @param {number} status @param {string} title @param {string} detail */
  constructor(status, title, detail) {
    super(detail || title);
    this.status = status;
    this.title = title;
  }

  /** Whether the server does not have this call. */
  get missing() {
    return this.status === 501 || this.status === 405;
  }
}

/** @type {{authorization: string | null, refused: (problem: Problem) => void}} */
export const session = { authorization: null, refused: () => {} };

/** Calls that the server has said it does not have: pages that stay open need not ask again and again. @type {Map<string, Problem>} */
const notThere = new Map();

/** @typedef {{body?: unknown, signal?: AbortSignal, text?: boolean, unparsed?: boolean}} CallOptions */

/**
 * @param {string} method @param {string} path behind `/v2/` @param {CallOptions} [options]
 * @returns {Promise<any>} the answer's JSON, its text if `text` (for XML) or `unparsed` is set, or null without a body
 */
export async function call(method, path, { body, signal, text, unparsed } = {}) {
  const name = `${method} ${path.replace(/\d{2,}/g, '0')}`;
  const known = notThere.get(name);
  if (known) throw known;
  /** @type {Record<string, string>} */
  const headers = { accept: text ? 'text/xml, application/problem+json' : 'application/json, application/problem+json', ...identity() };
  const form = body instanceof FormData;
  if (body !== undefined && !form) headers['content-type'] = 'application/json';
  /** @type {Response} */
  let response;
  try {
    response = await fetch(`v2/${path}`, { method, headers, signal: signal ?? null, body: form ? body : body === undefined ? null : JSON.stringify(body) });
  } catch (error) {
    if (signal?.aborted) throw error;
    throw new Problem(0, 'No connection', 'The server does not answer. The page goes on by itself once it does.');
  }
  if (!response.ok) {
    const problem = await problemOf(response);
    if (problem.status === 501) notThere.set(name, problem);
    throw problem;
  }
  if (response.status === 204) return null;
  return text || unparsed ? response.text() : response.json();
}

/**
 * An answer that goes on for as long as somebody listens, or null if the server does not have it.
 * @param {string} path behind `/v2/` @param {AbortSignal} signal
 */
export async function follow(path, signal) {
  const response = await fetch(`v2/${path}`, { headers: { accept: 'text/event-stream', ...identity() }, signal });
  if (response.ok) return response.body;
  if ([404, 405, 501].includes(response.status)) return null;
  throw await problemOf(response);
}

/** Who asks. @returns {Record<string, string>} */
function identity() {
  // Tells the server that no dialogue of the browser is wanted when somebody has to sign in.
  const asked = { 'x-requested-with': 'skep-console' };
  return session.authorization ? { ...asked, authorization: session.authorization } : asked;
}

/** @param {Response} response */
async function problemOf(response) {
  const body = await response.json().catch(() => ({}));
  const problem = new Problem(response.status, String(body.title ?? response.statusText), String(body.detail ?? ''));
  if (response.status === 401) session.refused(problem);
  return problem;
}

/** @param {string} path @param {AbortSignal} [signal] */
export const get = (path, signal) => call('GET', path, { signal });
/** @param {string} path @param {unknown} [body] @param {AbortSignal} [signal] */
export const post = (path, body, signal) => call('POST', path, { body: body ?? {}, signal });

/** @typedef {{filter?: object, sort?: {field: string, order?: 'ASC' | 'DESC'}[], limit?: number, from?: number, after?: string, signal?: AbortSignal, whole?: boolean}} Search */

/**
 * @template T
 * @param {string} entity such as `process-instances` @param {Search} [search] @returns {Promise<{items: T[], page: PageInfo}>}
 */
export function search(entity, { filter = {}, sort = [], limit = 100, from, after, signal, whole } = {}) {
  const page = after ? { limit, after } : { limit, from: from ?? 0 };
  return post(`${entity}/search${whole ? '?truncateValues=false' : ''}`, { filter, sort, page }, signal);
}

/**
 * All pages of a search, up to `most` items.
 * @template T
 * @param {string} entity @param {Search} query @param {number} most @param {(count: number) => void} [progress] @returns {Promise<T[]>}
 */
export async function searchAll(entity, query, most, progress = () => {}) {
  /** @type {T[]} */
  const all = [];
  for (let after = ''; all.length < most; ) {
    const { items, page } = /** @type {{items: T[], page: PageInfo}} */ (await search(entity, { ...query, after, limit: Math.min(1000, most - all.length) }));
    all.push(...items);
    progress(all.length);
    if (!items.length || !page.endCursor || all.length >= page.totalItems && !page.hasMoreTotalItems) break;
    after = page.endCursor;
  }
  return all;
}

/** The answer, or `instead` if the server does not have the call or knows nothing of the key. @template T @param {Promise<T>} answer @param {T} instead */
export async function unlessMissing(answer, instead) {
  try {
    return await answer;
  } catch (problem) {
    if (problem instanceof Problem && (problem.missing || problem.status === 404)) return instead;
    throw problem;
  }
}
