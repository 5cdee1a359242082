// Asks who somebody is when the server wants to know. What was typed stays in this tab and goes when it is closed.
import { session } from './api.js';
import { app } from './app.js';
import { h } from './dom.js';
import { field } from './parts/ui.js';

const STORE = 'skep-authorization';

export const restoreSession = () => (session.authorization = sessionStorage.getItem(STORE));
export const isSignedIn = () => session.authorization !== null;

export function signOut() {
  sessionStorage.removeItem(STORE);
  session.authorization = null;
  void app.refresh();
}

/** @param {SubmitEvent} event */
function submit(event) {
  event.preventDefault();
  const data = new FormData(/** @type {HTMLFormElement} */ (event.target));
  const [user, secret] = [String(data.get('user') ?? ''), String(data.get('secret') ?? '')];
  const bytes = new TextEncoder().encode(`${user}:${secret}`);
  session.authorization = user ? `Basic ${btoa(String.fromCharCode(...bytes))}` : `Bearer ${secret}`;
  sessionStorage.setItem(STORE, session.authorization);
  void app.refresh();
}

export const signIn = () => h('form', { class: 'sign-in card', onsubmit: submit },
  h('h1', null, 'Sign in'),
  session.authorization ? h('p', { class: 'problem', role: 'alert' }, 'The server does not know this user and password, or the token has expired.') : null,
  field('User', h('input', { name: 'user', autocomplete: 'username' }), 'Leave it empty to sign in with a token.'),
  field('Password or token', h('input', { name: 'secret', type: 'password', autocomplete: 'current-password', required: true })),
  h('button', { type: 'submit', class: 'primary' }, 'Sign in'));
