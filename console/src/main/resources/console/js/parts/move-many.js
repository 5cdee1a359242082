// Moves the tokens of many instances from one element to another.
import { post } from '../api.js';
import { notify, show } from '../app.js';
import { h } from '../dom.js';
import { count } from '../format.js';
import { askForMany, NOTHING_TO_DO, within } from './batch.js';
import { modelOf } from './definitions.js';
import { dialog, field } from './ui.js';

/** @param {ProcessDefinition} version @param {object} selection as the filter of a search @param {() => void} done */
export async function askToMove({ processDefinitionKey, processDefinitionId }, selection, done) {
  const [model, statistics] = await Promise.all([modelOf(processDefinitionKey, processDefinitionId), post(`process-definitions/${processDefinitionKey}/statistics/element-instances`, { filter: within(selection) })]);
  const nodes = model?.nodes ?? new Map();
  const name = (/** @type {string} */ id) => nodes.get(id)?.name || id;
  const sources = /** @type {ElementStatistics[]} */ (statistics.items).filter((one) => one.active + one.incidents && nodes.get(one.elementId)?.parent);
  if (!sources.length) {
    notify(NOTHING_TO_DO, true);
    return;
  }
  /** @param {HTMLFormElement} form */
  const next = (form) => {
    const [from = '', to = ''] = ['from', 'to'].map((each) => String(new FormData(form).get(each)));
    return askForMany({
      path: 'modification', title: 'Move tokens', text: `will leave “${name(from)}” and go on at “${name(to)}”.`, filter: selection, done,
      only: { processDefinitionKey, elementId: from, elementInstanceState: 'ACTIVE' }, more: { moveInstructions: [{ sourceElementId: from, targetElementId: to }] },
    });
  };
  show(dialog('Move tokens of many instances', [
    field('Take the tokens at', h('select', { name: 'from' }, sources.map((one) => h('option', { value: one.elementId }, `${name(one.elementId)} (${count(one.active + one.incidents)})`)))),
    field('Move them to', h('select', { name: 'to', required: true }, h('option', { value: '' }, 'Choose'), [...nodes.values()].filter(canBegin).map((one) => h('option', { value: one.id }, name(one.id))))),
  ], { confirm: 'Next', onconfirm: next }));
}

/** @param {import('../diagram/model.js').Node} node */
const canBegin = ({ type, parent }) => Boolean(parent) && /(task|Gateway|subProcess|callActivity|transaction|intermediate\w+Event|endEvent)$/i.test(type);
