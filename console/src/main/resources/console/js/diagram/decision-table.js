// Reads a decision's table or expression from a DMN file.

/**
 * @typedef {{id: string, label: string}} Column
 * @typedef {{id: string, inputs: string[], outputs: string[], note: string}} Rule
 * @typedef {{inputs: Column[], outputs: Column[], rules: Rule[], hitPolicy: string, expression: string}} Table
 */

/** @param {string} xml @param {string} decisionId @param {{new (): {parseFromString(text: string, type: any): any}}} [Parser] @returns {Table | null} */
export function readTable(xml, decisionId, Parser = DOMParser) {
  const root = /** @type {Element} */ (new Parser().parseFromString(xml, 'text/xml').documentElement);
  const decision = all(root, 'decision').find((one) => one.getAttribute('id') === decisionId);
  if (!decision) return null;
  const table = all(decision, 'decisionTable')[0];
  const literal = all(decision, 'literalExpression')[0];
  if (!table) return literal ? { inputs: [], outputs: [], rules: [], hitPolicy: '', expression: textOf(literal) } : null;
  return {
    inputs: all(table, 'input').map((one) => ({ id: idOf(one), label: one.getAttribute('label') || textOf(all(one, 'inputExpression')[0]) })),
    outputs: all(table, 'output').map((one) => ({ id: idOf(one), label: one.getAttribute('label') || one.getAttribute('name') || decision.getAttribute('name') || '' })),
    rules: all(table, 'rule').map((one) => ({ id: idOf(one), inputs: all(one, 'inputEntry').map(textOf), outputs: all(one, 'outputEntry').map(textOf), note: textOf(all(one, 'description')[0]) })),
    hitPolicy: table.getAttribute('hitPolicy') || 'UNIQUE', expression: '',
  };
}

/** @param {Element} element @param {string} name @returns {Element[]} */
const all = (element, name) => Array.from(element.getElementsByTagNameNS('*', name));
/** @param {Element} element */
const idOf = (element) => element.getAttribute('id') ?? '';
/** @param {Element | undefined} element */
const textOf = (element) => (element?.textContent ?? '').trim();
