// The calls by which a browser signs in and out. The session is in a cookie that scripts cannot read.
import { cookie, send } from './client';

export interface Ways {
  passwords: boolean;
  tokens: boolean;
  providers: { id: string; name: string; browsers: boolean }[];
}

const PROBLEM = 'skep-sign-in-problem';

const post = async <T>(path: string, form: Record<string, string> = {}) =>
  (await send('POST', path, { body: new URLSearchParams(form) })).json() as Promise<T>;

export const ways = async () => (await send('GET', 'session')).json() as Promise<Ways>;

export const beginSession = (form: { username: string; password: string } | { token: string }) =>
  post<{ renewInMs: number }>('login', form);

/** Gives the provider's page. It sends the browser back to `page`. */
export const leaveFor = (provider: string, page: string) => post<{ location: string }>('login', { provider, page });

export const renewSession = () => post<{ renewInMs: number }>('session');

/** Gives the provider's page for signing out, if it has one. */
export const endSession = () => post<{ location: string | null }>('logout');

/** Why the sign-in at a provider has just failed. Returns the reason only once. */
export function takeProblem() {
  const text = cookie(PROBLEM);
  if (text === null) return undefined;
  document.cookie = `${PROBLEM}=; Max-Age=0`;
  try {
    return decodeURIComponent(text);
  } catch {
    return undefined;
  }
}
