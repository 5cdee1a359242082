// One decision: its table with the rules that matched, and the values that went in and came out.
import { to } from '../address.js';
import { call, get, Problem, unlessMissing } from '../api.js';
import { readTable } from '../diagram/decision-table.js';
import { h } from '../dom.js';
import { pretty, words } from '../format.js';
import { empty, keyText, link, time } from '../parts/ui.js';

/** @param {string} key @returns {import('../app.js').Page} */
export function open(key) {
  /** @type {DecisionInstance | null} */
  let decision = null;
  /** @type {import('../diagram/decision-table.js').Table | null} */
  let table = null;
  let missing = false;

  /** What was decided never changes. @param {AbortSignal} signal */
  async function refresh(signal) {
    if (decision || missing) return;
    try {
      const found = /** @type {DecisionInstance} */ (await get(`decision-instances/${key}`, signal));
      const xml = await unlessMissing(call('GET', `decision-definitions/${found.decisionDefinitionKey}/xml`, { text: true, signal }), null);
      table = xml ? readTable(xml, found.decisionDefinitionId) : null;
      decision = found;
    } catch (problem) {
      missing = problem instanceof Problem && problem.status === 404;
      if (!missing) throw problem;
    }
  }

  function view() {
    if (missing) return empty('No such decision', 'Its history may no longer be kept.', link('#/decisions', 'Show all decisions'));
    if (!decision) return h('p', { class: 'quiet' }, 'Loading…');
    const inProcess = decision.processInstanceKey && decision.processInstanceKey !== '-1';
    return [
      h('div', { class: 'head', key: 'head' }, h('div', null, h('p', { class: 'crumbs' }, link('#/decisions', 'Decisions')), h('h1', null, decision.decisionDefinitionName || decision.decisionDefinitionId, ' ', h('span', { class: `state ${decision.state === 'FAILED' ? 'stopped' : 'ended'}` }, words(decision.state))),
        h('dl', { class: 'facts' }, fact('Key', keyText(key)), fact('Version', String(decision.decisionDefinitionVersion)), fact('Time', time(decision.evaluationDate)), inProcess ? fact('Process instance', link(to(['instance', decision.processInstanceKey ?? '']), decision.processInstanceKey)) : null))),
      decision.evaluationFailure ? h('p', { class: 'problem user-text', key: 'failure' }, decision.evaluationFailure) : null, table ? tableOf(table, decision) : null,
      h('div', { class: 'split even', key: 'values' }, values('Went in', (decision.evaluatedInputs ?? []).map((one) => [one.inputName || one.inputId, one.inputValue])),
        h('section', { class: 'card', key: 'result' }, h('h2', null, 'Result'), h('pre', { class: 'value mono' }, pretty(decision.result ?? 'null')))),
    ];
  }

  return { title: () => decision?.decisionDefinitionName ?? 'Decision', refresh, view, everyMs: 60_000, concerns: () => false };
}

/** @param {string} title @param {[string, string][]} rows */
const values = (title, rows) => h('section', { class: 'card', key: title }, h('h2', null, title), rows.length ? h('dl', { class: 'facts lines' }, rows.map(([name, value]) => fact(name, h('span', { class: 'mono' }, value)))) : empty('No values'));

/** @param {import('../diagram/decision-table.js').Table} table @param {DecisionInstance} decision */
function tableOf({ inputs, outputs, rules, hitPolicy, expression }, { matchedRules = [], evaluatedInputs = [] }) {
  if (expression) return h('section', { class: 'card', key: 'table' }, h('h2', null, 'Expression'), h('pre', { class: 'value mono' }, expression));
  const matched = new Map(matchedRules.map((one) => [one.ruleId, one]));
  return h('section', { class: 'card', key: 'table' }, h('div', { class: 'card-head' }, h('h2', null, 'Table'), h('span', { class: 'quiet' }, `Hit policy: ${words(hitPolicy)}. Rules that matched are marked.`)),
    h('div', { class: 'scroll' }, h('table', { class: 'rules' },
      h('thead', null, h('tr', null, h('th', null, '#'), inputs.map((one) => h('th', { key: one.id }, one.label, h('div', { class: 'quiet mono' }, evaluatedInputs.find((each) => each.inputId === one.id)?.inputValue ?? ''))), outputs.map((one) => h('th', { key: one.id, class: 'output' }, one.label)), h('th', null, 'Note'))),
      h('tbody', null, rules.map((rule, at) => {
        const hit = matched.get(rule.id);
        return h('tr', { key: rule.id, class: hit ? 'matched' : '' }, h('td', null, at + 1, hit ? h('span', { class: 'hidden' }, ' matched') : null), rule.inputs.map((text) => h('td', { class: 'mono' }, text || '–')),
          rule.outputs.map((text, index) => h('td', { class: 'mono output' }, text, hit && hit.evaluatedOutputs[index]?.outputValue !== text ? h('div', { class: 'quiet' }, hit.evaluatedOutputs[index]?.outputValue) : null)), h('td', null, rule.note));
      })))));
}

/** @param {string} name @param {import('../dom.js').Child} value */
const fact = (name, value) => h('div', { key: name }, h('dt', null, name), h('dd', null, value));
