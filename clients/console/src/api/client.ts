// The calls of `/v2` that the console makes, like any client.

import { t } from '../i18n/strings';
import { folderSecretHeader } from './folderSecret';
import type { FoundPage, SortOrder } from './types';

/** An answer that is not a success, or none at all (status 0). */
export class Problem extends Error {
  constructor(
    readonly status: number,
    readonly title: string,
    detail: string,
    /** Such as `UPGRADE_PENDING`. */
    readonly code?: string,
  ) {
    super(detail || title);
  }

  /** Whether the server does not have this call. */
  get missing() {
    return this.status === 501 || this.status === 405;
  }

  /** Whether the server is away, so that the same call may work later. */
  get offline() {
    return this.status === 0 || (this.status >= 502 && this.status <= 504);
  }
}

/** How the engine's refusals begin, for programs. */
const REJECTED = /^Command '\w+' rejected with code '\w+': /;

/** The message that the user sees for a failure. */
export function explain(error: unknown) {
  if (error instanceof Problem && error.missing) return `This server does not support this request. ${error.message}`;
  return (error instanceof Error ? error.message : String(error)).replace(REJECTED, '');
}

export const credentials = {
  /** Sent in place of the session's cookie while the server cannot begin sessions. Never stored. */
  authorization: null as string | null,
  /** Gives whether a call that was refused with 401 is worth another try. */
  renew: () => Promise.resolve(false),
  /** Called when the server no longer recognizes the user. */
  refused: () => {},
};

/** The value of a cookie that scripts may read. */
export const cookie = (name: string) =>
  (globalThis.document?.cookie ?? '')
    .split('; ')
    .find((one) => one.startsWith(`${name}=`))
    ?.slice(name.length + 1) ?? null;

/** What changes with a session have to carry. Null without a session. */
export const csrfToken = () => cookie('X-CSRF-TOKEN');

/** Calls that the server has said it does not have: pages that stay open need not ask again and again. */
const notThere = new Map<string, Problem>();

export interface CallOptions {
  /** Sent as JSON, unless it is `FormData`. */
  body?: unknown;
  signal?: AbortSignal;
  /** Asks for XML, and gives its text. */
  text?: boolean;
  /** Gives the text of the JSON, for `parse` of json.ts. */
  unparsed?: boolean;
  accept?: string;
}

/** The successful response to one request. `path` is relative to the console's page. */
export async function send(method: string, path: string, { body, signal, text, accept }: CallOptions = {}) {
  const { authorization } = credentials;
  const csrf = csrfToken();
  const headers: Record<string, string> = {
    accept: accept ?? `${text ? 'text/xml' : 'application/json'}, application/problem+json`,
    // Asks the server not to trigger the browser's own sign-in dialog.
    'x-requested-with': 'skep-console',
    ...(authorization ? { authorization } : {}),
    ...(csrf ? { 'x-csrf-token': csrf } : {}),
    ...folderSecretHeader(path),
  };
  const isAsItIs = body === undefined || body instanceof FormData || body instanceof URLSearchParams;
  if (!isAsItIs) headers['content-type'] = 'application/json';
  let response: Response;
  try {
    response = await fetch(path, { method, headers, signal, body: isAsItIs ? body : JSON.stringify(body) });
  } catch (error) {
    if (signal?.aborted) throw error;
    throw new Problem(0, 'No connection', t.shell.offline);
  }
  if (response.ok) return response;
  const { title, detail, code } = await response.json().catch(() => ({}));
  throw new Problem(
    response.status,
    String(title ?? (response.statusText || `Status ${response.status}`)),
    String(detail ?? ''),
    code,
  );
}

const isUnknown = (error: unknown) => error instanceof Problem && error.status === 401;

/** The successful response as it is, for files and streams. `path` is what stands behind `/v2/`. */
export async function request(method: string, path: string, options: CallOptions = {}) {
  const name = `${method} ${path.replace(/\d{2,}/g, '0')}`;
  const known = notThere.get(name);
  if (known) throw known;
  const { authorization } = credentials;
  const csrf = csrfToken();
  const isSameUser = () => authorization === credentials.authorization && (csrfToken() ?? csrf) === csrf;
  try {
    return await send(method, `v2/${path}`, options).catch(async (error: unknown) => {
      // What is refused with 401 has not run. The session may only be due, as after a laptop has slept.
      if (!isUnknown(error) || authorization || !(await credentials.renew()) || !isSameUser()) throw error;
      return send(method, `v2/${path}`, options);
    });
  } catch (error) {
    if (isUnknown(error) && isSameUser()) credentials.refused();
    // With a body, the server may lack only a part of it, such as an operator of a filter during an upgrade.
    if (error instanceof Problem && error.status === 501 && !options.body) notThere.set(name, error);
    throw error;
  }
}

/** The answer's JSON, its text if the options ask for that, or null without a body. */
export async function call<T = unknown>(method: string, path: string, options: CallOptions = {}): Promise<T> {
  const response = await request(method, path, options);
  const text = await response.text();
  return (options.text || options.unparsed ? text : text ? JSON.parse(text) : null) as T;
}

export const get = <T = unknown>(path: string, signal?: AbortSignal) => call<T>('GET', path, { signal });
export const post = <T = unknown>(path: string, body?: unknown, signal?: AbortSignal) =>
  call<T>('POST', path, { body: body ?? {}, signal });

export interface Found<T> {
  items: T[];
  page: FoundPage;
}

export interface Search {
  filter?: object;
  sort?: SortOrder[];
  limit?: number;
  from?: number;
  after?: string;
  signal?: AbortSignal;
  /** Long values of variables are not cut. */
  whole?: boolean;
}

/** One page of an entity such as `process-instances`. */
export function search<T>(
  entity: string,
  { filter = {}, sort = [], limit = 100, from, after, signal, whole }: Search = {},
) {
  const page = after ? { limit, after } : { limit, from: from ?? 0 };
  return post<Found<T>>(`${entity}/search${whole ? '?truncateValues=false' : ''}`, { filter, sort, page }, signal);
}

/** All pages of a search, up to `most` items. */
export async function searchAll<T>(entity: string, query: Search, most: number, progress?: (count: number) => void) {
  const all: T[] = [];
  for (let after = ''; all.length < most;) {
    const { items, page }: Found<T> = await search<T>(entity, {
      ...query,
      after,
      limit: Math.min(1000, most - all.length),
    });
    all.push(...items);
    progress?.(all.length);
    if (!items.length || !page.endCursor || (all.length >= page.totalItems && !page.hasMoreTotalItems)) break;
    after = page.endCursor;
  }
  return all;
}

/** The answer, or `instead` if the server does not have the call or knows nothing of the key. */
export async function unlessMissing<T, I = T>(answer: Promise<T>, instead: I): Promise<T | I> {
  try {
    return await answer;
  } catch (problem) {
    if (problem instanceof Problem && (problem.missing || problem.status === 404)) return instead;
    throw problem;
  }
}

/** As `unlessMissing`, and also if the user may not ask for it: for what a page can do without. */
export const unlessForbidden = <T, I = T>(answer: Promise<T>, instead: I): Promise<T | I> =>
  unlessMissing(answer, instead).catch((problem: unknown) => {
    if (problem instanceof Problem && problem.status === 403) return instead;
    throw problem;
  });
