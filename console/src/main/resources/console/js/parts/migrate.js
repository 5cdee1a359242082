// Takes running instances to another version: elements with the same id are proposed, the rest is asked for.
import { post } from '../api.js';
import { act, close, notify, show } from '../app.js';
import { h } from '../dom.js';
import { askForMany } from './batch.js';
import { modelOf, nameOf } from './definitions.js';
import { dialog, field } from './ui.js';

/** @typedef {import('../diagram/model.js').Node} Node */

/**
 * @param {ProcessDefinition[]} deployed @param {ProcessDefinition | undefined} source @param {string | object} instances the key of one, or a filter @param {() => void} [done]
 */
export async function askToMigrate(deployed, source, instances, done) {
  const targets = deployed.filter((one) => one.processDefinitionKey !== source?.processDefinitionKey);
  const sorted = [...targets.filter((one) => one.processDefinitionId === source?.processDefinitionId), ...targets.filter((one) => one.processDefinitionId !== source?.processDefinitionId)];
  if (!source || !sorted.length) {
    notify('There is no other version or process to migrate to. Deploy it first.', true);
    return;
  }
  const from = (await modelOf(source.processDefinitionKey, source.processDefinitionId))?.nodes ?? new Map();
  await choose(sorted[0]?.processDefinitionKey ?? '');

  /** @param {string} key of the target */
  async function choose(key) {
    const target = sorted.find((one) => one.processDefinitionKey === key);
    const into = (await modelOf(key, target?.processDefinitionId ?? ''))?.nodes ?? new Map();
    const options = [...into.values()].filter(moves);
    show(dialog('Migrate to another version', [
      field('Target', h('select', { name: 'target', value: key, onchange: (/** @type {Event} */ event) => choose(/** @type {HTMLSelectElement} */ (event.target).value) },
        sorted.map((one) => h('option', { key: one.processDefinitionKey, value: one.processDefinitionKey }, `${nameOf(one)}, version ${one.version}`)))),
      h('p', { class: 'quiet' }, 'Where do tokens go that stand at one of these elements? An element without a target must not be active.'),
      h('div', { class: 'mapping', key }, [...from.values()].filter(moves).map((node) => field(node.name || node.id, h('select', { name: `map-${node.id}`, value: into.has(node.id) ? node.id : '' },
        h('option', { value: '' }, 'No target'), options.filter((one) => one.type === node.type).map((one) => h('option', { key: one.id, value: one.id }, one.name || one.id)))))),
    ], { confirm: 'Migrate', wide: true, onconfirm: (form) => migrate(key, mappings(new FormData(form))) }));
  }

  /** @param {string} targetProcessDefinitionKey @param {{sourceElementId: string, targetElementId: string}[]} mappingInstructions */
  async function migrate(targetProcessDefinitionKey, mappingInstructions) {
    const plan = { targetProcessDefinitionKey, mappingInstructions };
    if (typeof instances !== 'string') {
      await askForMany({ path: 'migration', title: 'Migrate instances', text: 'will go on in the other version.', filter: instances, only: { processDefinitionKey: source?.processDefinitionKey }, more: { migrationPlan: plan }, ...(done ? { done } : {}) });
    } else if (await act('Instance migrated', () => post(`process-instances/${instances}/migration`, plan))) {
      close();
      done?.();
    }
  }
}

/** Gateways and events that are passed at once hold no tokens. @param {Node} node */
const moves = ({ type, parent }) => Boolean(parent) && !/^(startEvent|endEvent|intermediateThrowEvent|exclusiveGateway|process)$/.test(type);

/** @param {FormData} data */
function mappings(data) {
  return [...data].filter(([name, value]) => name.startsWith('map-') && value).map(([name, value]) => ({ sourceElementId: name.slice(4), targetElementId: String(value) }));
}
