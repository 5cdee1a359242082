// Keeps the session alive while a page is open. Tabs take turns: a provider may take a refresh token only once.
import { csrfToken, Problem } from '../api/client';
import { renewSession } from '../api/signIn';

const RETRY_MS = 5000;
const LEASE_MS = 15_000;
const LOOK_MS = 50;

let timer = 0;
let underWay: Promise<boolean> | undefined;
let onEnd = () => {};

const pause = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

/** Over plain HTTP browsers have no locks, and a mark in their storage has to do. */
async function leased<T>(name: string, action: () => Promise<T>) {
  const own = `${Date.now()} ${Math.random()}`;
  const isTaken = () => Math.abs(Date.now() - parseInt(localStorage.getItem(name) ?? '0')) < LEASE_MS;
  try {
    do {
      while (isTaken()) await pause(LOOK_MS);
      localStorage.setItem(name, own);
      await pause(LOOK_MS);
    } while (localStorage.getItem(name) !== own);
  } catch {
    return action();
  }
  return action().finally(() => localStorage.removeItem(name));
}

/** Runs what changes the session's cookie while no other tab does. */
export function inTurn<T>(action: () => Promise<T>): Promise<T> {
  const name = `skep-session ${location.pathname}`;
  return 'locks' in navigator ? navigator.locks.request(name, action) : leased(name, action);
}

/** Gives whether there is a session, and throws if that is not known. */
export function renew() {
  underWay ??= ask().finally(() => (underWay = undefined));
  return underWay;
}

async function ask() {
  stopRenewing();
  if (!csrfToken()) return false;
  try {
    renewIn((await inTurn(renewSession)).renewInMs);
    return true;
  } catch (error) {
    if (error instanceof Problem && error.status >= 400 && error.status < 500 && error.status !== 429) return false;
    renewIn(RETRY_MS);
    throw error;
  }
}

export function renewIn(ms: number) {
  stopRenewing();
  const ignore = () => {};
  timer = window.setTimeout(() => renew().then((isIn) => isIn || onEnd(), ignore), ms);
}

export const stopRenewing = () => clearTimeout(timer);

/** Sets the listener that is called when a renewal finds that the session has ended. */
export function whenEnded(listener: () => void) {
  onEnd = listener;
}
