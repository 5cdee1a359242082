// Moving tokens by clicking on the diagram. Nothing changes until all steps are applied together.
import { post } from '../api.js';
import { act, app } from '../app.js';
import { h } from '../dom.js';
import { button } from './ui.js';

/** @typedef {{from: string | null, to: string | null}} Step a token that moves, appears (`from` is null) or goes (`to` is null) */

export class Modification {
  /** @type {Step[]} */
  steps = [];
  /** @type {string | null} */
  chosen = null;
  #key;
  #nodes;
  #done;

  /** @param {string} key of the instance @param {Map<string, import('../diagram/model.js').Node>} nodes @param {() => void} done */
  constructor(key, nodes, done) {
    this.#key = key;
    this.#nodes = nodes;
    this.#done = done;
  }

  /** The first click chooses, the second says where to. @param {string} id @param {boolean} hasTokens */
  click(id, hasTokens) {
    if (this.chosen === id) this.chosen = null;
    else if (this.chosen) {
      this.steps.push({ from: this.chosen, to: id });
      this.chosen = null;
    } else if (hasTokens) this.chosen = id;
    else this.steps.push({ from: null, to: id });
    app.redraw();
  }

  /** Classes for the diagram. @returns {Map<string, string>} */
  marks() {
    const marks = new Map(this.chosen ? [[this.chosen, 'chosen']] : []);
    for (const { from, to } of this.steps) {
      if (from) marks.set(from, 'leaving');
      if (to) marks.set(to, 'arriving');
    }
    return marks;
  }

  /** @param {ElementInstance[]} active */
  view(active) {
    const name = (/** @type {string | null} */ id) => this.#nodes.get(id ?? '')?.name || id;
    const cancel = () => {
      if (this.chosen) this.steps.push({ from: this.chosen, to: null });
      this.chosen = null;
      app.redraw();
    };
    return h('section', { class: 'card modify', key: 'modify', 'aria-live': 'polite' },
      h('p', null, this.chosen ? ['Choose where the tokens of ', h('strong', null, name(this.chosen)), ' go.'] : 'Choose an element with tokens to move them, or one without to start it.'),
      this.chosen ? button('Cancel its tokens instead', cancel) : null,
      h('ol', null, this.steps.map((step, at) => h('li', null, step.from && step.to ? `Move from ${name(step.from)} to ${name(step.to)}` : step.to ? `Start ${name(step.to)}` : `Cancel ${name(step.from)}`,
        button('Undo', () => { this.steps.splice(at, 1); app.redraw(); }, { kind: 'plain' })))),
      h('div', { class: 'actions' }, button('Leave as it is', this.#done, { kind: 'plain' }), button('Apply', () => this.#apply(active), { kind: 'primary', disabled: !this.steps.length })));
  }

  /** @param {ElementInstance[]} active */
  async #apply(active) {
    if (await act('Instance changed', () => post(`process-instances/${this.#key}/modification`, instructions(this.steps, active)))) this.#done();
  }
}

/** One new token for each that is taken away. @param {Step[]} steps @param {ElementInstance[]} active */
export function instructions(steps, active) {
  /** @type {{elementId: string}[]} */
  const activateInstructions = [];
  /** @type {{elementInstanceKey: string}[]} */
  const terminateInstructions = [];
  for (const { from, to } of steps) {
    const there = active.filter((one) => one.elementId === from);
    // A multi-instance element is one token, however many of it run: also none, if it has stopped before the first.
    const bodies = there.filter((one) => one.type === 'MULTI_INSTANCE_BODY');
    const leaving = bodies.length ? bodies : there;
    terminateInstructions.push(...leaving.map(({ elementInstanceKey }) => ({ elementInstanceKey })));
    if (to) for (let token = 0; token < (from ? leaving.length : 1); token++) activateInstructions.push({ elementId: to });
  }
  return { activateInstructions, terminateInstructions };
}
