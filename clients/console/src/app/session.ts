// Signing in and out. All tabs share the session, and notify each other when it begins and ends.
import { credentials, csrfToken, explain, get, Problem } from '../api/client';
import { beginSession, endSession, leaveFor, takeProblem } from '../api/signIn';
import type { CurrentUser } from '../api/types';
import { t } from '../i18n/strings';
import { removeDrafts } from './drafts';
import { notify } from './notice';
import { inTurn, renew, renewIn, stopRenewing, whenEnded } from './renewal';
import { store } from './store';
import { currentUser, userOf } from './user';

const RETRY_MS = 2000;

export type Session = { state: 'unknown'; problem?: string } | { state: 'out'; problem?: string } | { state: 'in' };

export const session = store<Session>({ state: 'unknown' });

type Message = 'in' | 'out';

let tabs: BroadcastChannel | undefined;
const tell = (message: Message) => tabs?.postMessage(message);
let timer = 0;
let questions = 0;
let identifiedBy: string | null = null;

const statusOf = (error: unknown) => (error instanceof Problem ? error.status : 0);

/** Asks the server who this is. `refusal` is what to say if it does not know them. */
async function identify(refusal?: string) {
  clearTimeout(timer);
  const question = ++questions;
  const answer = await get<CurrentUser>('authentication/me')
    .then(userOf)
    .catch((error: unknown) => ({ error }));
  if (question !== questions) return;
  if (!('error' in answer)) {
    identifiedBy = csrfToken();
    currentUser.set(answer);
    session.set({ state: 'in' });
    if (answer.name !== null && !credentials.authorization && identifiedBy) renewIn(0);
    return;
  }
  const status = statusOf(answer.error);
  if ([401, 403, 429].includes(status)) return leave(status === 401 ? refusal : explain(answer.error));
  // Where only the session cannot be checked, a password or a token still can.
  session.set({ state: status === 503 && csrfToken() ? 'out' : 'unknown', problem: explain(answer.error) });
  timer = window.setTimeout(() => identify(refusal), RETRY_MS);
}

function leave(problem?: string) {
  questions++;
  clearTimeout(timer);
  stopRenewing();
  credentials.authorization = null;
  session.set({ state: 'out', problem });
}

function forget() {
  removeDrafts(currentUser.get().name ?? '');
  leave();
}

/** Another tab has a session, which may be a new one of a different user. */
function follow() {
  if (credentials.authorization || (session.get().state === 'in' && csrfToken() === identifiedBy)) return;
  session.set({ state: 'unknown' });
  void identify();
}

export function startSession() {
  const ended = () => void (session.get().state === 'in' && leave(t.signIn.ended));
  credentials.refused = ended;
  credentials.renew = renew;
  whenEnded(ended);
  // Several servers may stand behind one host, each below its own path.
  tabs = new BroadcastChannel(`skep-session ${location.pathname}`);
  tabs.onmessage = ({ data }: MessageEvent<Message>) => (data === 'out' ? forget() : follow());
  void identify(takeProblem() ?? (csrfToken() ? t.signIn.ended : undefined)).then(() => {
    // This page may have come back from a provider.
    if (session.get().state === 'in' && csrfToken()) tell('in');
  });
}

async function signIn(form: Parameters<typeof beginSession>[0], authorization: string, refusal: string) {
  try {
    await inTurn(() => beginSession(form));
    tell('in');
  } catch (error) {
    if (statusOf(error) !== 503) return leave(statusOf(error) === 401 ? refusal : explain(error));
    // There are no sessions without the first partition, and people need the console most just then.
    credentials.authorization = authorization;
  }
  await identify(credentials.authorization ? refusal : t.signIn.noCookies);
}

export function signInWithPassword(username: string, password: string) {
  const bytes = new TextEncoder().encode(`${username}:${password}`);
  const header = `Basic ${btoa(String.fromCharCode(...bytes))}`;
  return signIn({ username, password }, header, t.signIn.incorrect);
}

export async function signInWithToken(token: string) {
  if (!/^[!-~]+$/.test(token)) return leave(t.signIn.invalidToken);
  await signIn({ token }, `Bearer ${token}`, t.signIn.rejectedToken);
}

/** Leaves for the provider, which sends the browser back to this page. */
export async function signInAt(provider: string) {
  try {
    location.assign((await leaveFor(provider, location.hash)).location);
  } catch (error) {
    leave(explain(error));
  }
}

/** In all tabs, and at the provider. */
export async function signOut() {
  try {
    const next = csrfToken() ? (await inTurn(endSession)).location : null;
    forget();
    tell('out');
    if (next) location.assign(next);
  } catch (error) {
    notify(t.signIn.stillIn(explain(error)), true);
  }
}
