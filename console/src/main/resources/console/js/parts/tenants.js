// Whose things somebody deploys, where tenants are kept apart.
import { get, unlessMissing } from '../api.js';
import { h } from '../dom.js';

const DEFAULT = '<default>';
/** @type {string[] | null} */
let own = null;
let chosen = DEFAULT;

/** Asks once which tenants the user has. @param {AbortSignal} [signal] */
export async function readTenants(signal) {
  if (own) return;
  const me = await unlessMissing(get('authentication/me', signal), null);
  own = /** @type {{tenantId: string}[]} */ (me?.tenants ?? []).map((one) => one.tenantId);
  chosen = own.includes(DEFAULT) ? DEFAULT : (own[0] ?? DEFAULT);
}

export const chosenTenant = () => chosen;

/** A choice if there is one. */
export const tenantChoice = () => (own && own.length > 1
  ? h('label', { class: 'field', key: 'tenant' }, h('span', { class: 'field-name' }, 'Deploy for'), h('select', { onchange: (/** @type {Event} */ event) => { chosen = /** @type {HTMLSelectElement} */ (event.target).value; } }, own.map((one) => h('option', { key: one, value: one, selected: one === chosen }, one))))
  : null);
