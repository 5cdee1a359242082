// The frame around every page: where one can go, what has happened, what is wrong.
import { app, dismiss } from './app.js';
import { h, s } from './dom.js';
import { gapNotice } from './gaps.js';
import { button } from './parts/ui.js';
import { isSignedIn, signOut } from './sign-in.js';

const PLACES = /** @type {const} */ ([['', 'Overview', []], ['instances', 'Instances', ['instance']], ['processes', 'Processes', []], ['tasks', 'Tasks', []], ['decisions', 'Decisions', ['decision']], ['operations', 'Operations', []]]);

/** A skep: the beehive of woven straw that gave the project its name. */
const logo = () => s('svg', { class: 'logo', viewBox: '0 0 32 32', 'aria-hidden': 'true' },
  s('path', { class: 'straw', d: 'M16 4.500c3 0 5 1.300 6 3M10 7.500c-2.500 1.500-3.700 3-4.200 4.800h20.400C25.700 10.500 24.500 9 22 7.500M4.600 12.300c-1 2-1.300 3.700-1.400 5.400h25.600c-.1-1.700-.4-3.400-1.400-5.400M3 17.700c-.3 2-.2 3.600 0 5.300h26c.2-1.700.3-3.300 0-5.300M3.400 23c.2 1.700.7 3.500 1.600 5h22c.9-1.500 1.400-3.300 1.600-5M10 7.500c1-1.700 3-3 6-3' }),
  s('path', { class: 'door', d: 'M12.500 28v-3.200a3.500 3.500 0 0 1 7 0V28z' }));

const THEMES = ['light dark', 'light', 'dark'];
const THEME_NAMES = ['System colours', 'Light', 'Dark'];
let theme = Math.max(0, THEMES.indexOf(localStorage.getItem('skep-theme') ?? ''));

function applyTheme() {
  document.documentElement.style.colorScheme = THEMES[theme] ?? 'light dark';
}

function nextTheme() {
  theme = (theme + 1) % THEMES.length;
  localStorage.setItem('skep-theme', THEMES[theme] ?? '');
  applyTheme();
  app.redraw();
}

applyTheme();

/** @param {string} place @param {import('./dom.js').Child} page @param {{problem: string, offline: boolean}} state */
export function shell(place, page, { problem, offline }) {
  return [
    h('header', { class: 'bar', key: 'bar' },
      h('a', { class: 'skip', href: app.address.path.length ? '#content' : '#/', onclick: (/** @type {Event} */ event) => (event.preventDefault(), document.getElementById('content')?.focus()) }, 'Skip to content'),
      h('a', { class: 'brand', href: '#/' }, logo(), 'Skep'),
      h('nav', { 'aria-label': 'Pages of the console' }, PLACES.map(([name, label, within]) => {
        const here = place === name || /** @type {readonly string[]} */ (within).includes(place);
        return h('a', { key: name, href: `#/${name}`, 'aria-current': here ? 'page' : undefined }, label);
      })),
      h('div', { class: 'bar-end' }, isSignedIn() ? button('Sign out', signOut, { kind: 'plain' }) : null, button(THEME_NAMES[theme], nextTheme, { kind: 'plain', title: 'Change colours' }))),
    h('main', { id: 'content', key: 'main', tabindex: -1 },
      problem ? h('div', { class: `problem ${offline ? 'offline' : ''}`, role: 'alert', key: 'problem' }, problem) : null, gapNotice(), h('div', { class: 'page', key: `page-${app.address.path.join('/')}` }, page)),
    app.dialog,
    app.notice ? h('div', { class: `notice ${app.notice.bad ? 'bad' : ''}`, role: app.notice.bad ? 'alert' : 'status', key: 'notice' }, h('span', null, app.notice.text), button('Dismiss', dismiss, { kind: 'plain' })) : null,
  ];
}
