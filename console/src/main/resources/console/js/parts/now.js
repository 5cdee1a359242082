// What an instance is doing: every active element, what it waits for, and what can be done about it.
import { changed, to } from '../address.js';
import { app } from '../app.js';
import { h } from '../dom.js';
import { counted, incidentType, lasted } from '../format.js';
import { reasons } from '../waiting.js';
import { completeJob, sendMessage } from './by-hand.js';
import { retry, retryAll } from './repair.js';
import { button, copy, empty, link } from './ui.js';

const MOST = 50;

/** @param {ElementInstance[]} active @param {import('../waiting.js').Waiting} known @param {{total: number, state: string}} more */
export function nowPanel(active, known, { total, state }) {
  // A scope waits for what is in it, which is listed itself.
  const leaves = active.filter((one) => one.hasIncident || !/^(PROCESS|.*SUB_PROCESS|MULTI_INSTANCE_BODY)$/.test(one.type) || known.jobs.some((job) => job.elementInstanceKey === one.elementInstanceKey));
  const sorted = leaves.sort((a, b) => Number(b.hasIncident) - Number(a.hasIncident)).slice(0, MOST);
  const ofCalled = known.incidents.filter((incident) => !active.some((one) => one.elementInstanceKey === incident.elementInstanceKey));
  const own = known.incidents.filter((one) => !ofCalled.includes(one));
  return h('section', { class: 'card now', key: 'now' },
    h('div', { class: 'card-head' }, h('h2', null, state === 'SUSPENDED' ? 'Suspended at' : 'Waiting for'), own.length > 1 ? button(`Retry all ${own.length}`, () => retryAll(own)) : null),
    sorted.length || ofCalled.length ? h('ul', { class: 'now-list' }, sorted.map((one) => item(one, known)), ofCalled.map(calledIncident)) : empty('Nothing', 'It is just moving on.'),
    total > leaves.length && leaves.length >= MOST ? h('p', { class: 'quiet' }, `${counted(total, 'element')} are active; the first ${MOST} are shown.`) : null);
}

/** @param {ElementInstance} one @param {import('../waiting.js').Waiting} known */
function item(one, known) {
  return h('li', { key: one.elementInstanceKey, class: one.hasIncident ? 'stopped' : '' },
    h('div', { class: 'now-title' }, link(changed(app.address, { element: one.elementInstanceKey }), one.elementName || one.elementId), h('span', { class: 'quiet number' }, `for ${lasted(one.startDate, null)}`)),
    reasons(one, known).map((reason) => {
      const incident = reason.kind === 'incident' ? known.incidents.find((each) => each.incidentKey === reason.key) : undefined;
      return h('div', { key: `${reason.kind}${reason.key ?? reason.text}`, class: `reason ${reason.kind}` },
        incident ? h('strong', null, incidentType(incident.errorType)) : null, h('p', { class: 'user-text' }, reason.text),
        incident ? h('div', { class: 'row-actions' }, button('Retry', () => retry(incident), { kind: 'primary' }), button('Copy message', () => copy(incident.errorMessage, 'Message'), { kind: 'plain' }),
          link(to('instances', { state: 'active', incident: 'yes', error: incident.errorMessage.slice(0, 100) }), 'Same error elsewhere', 'button plain')) : null,
        byHand(reason, known), reason.kind === 'task' ? link(to('tasks', { task: reason.key, who: 'all' }), 'Open task', 'button') : null, reason.kind === 'called' ? link(to(['instance', reason.key ?? '']), 'Open called instance', 'button') : null);
    }));
}

/** What an operator can do in place of a worker or another system. @param {import('../waiting.js').Reason} reason @param {import('../waiting.js').Waiting} known */
function byHand({ kind, key }, known) {
  const job = kind === 'job' || kind === 'busy' ? known.jobs.find((one) => one.jobKey === key) : undefined;
  const subscription = kind === 'message' ? known.messages.find((one) => one.messageSubscriptionKey === key) : undefined;
  if (job) return h('div', { class: 'row-actions' }, button('Complete by hand', () => completeJob(job), { kind: 'plain' }));
  return subscription ? h('div', { class: 'row-actions' }, button('Send this message', () => sendMessage(subscription), { kind: 'plain' })) : null;
}

/** @param {Incident} incident */
const calledIncident = (incident) => h('li', { key: incident.incidentKey, class: 'stopped' },
  h('div', { class: 'now-title' }, link(to(['instance', incident.processInstanceKey]), `In the called process ${incident.processDefinitionId}`)),
  h('div', { class: 'reason incident' }, h('strong', null, incidentType(incident.errorType)), h('p', { class: 'user-text' }, incident.errorMessage), h('div', { class: 'row-actions' }, button('Retry', () => retry(incident), { kind: 'primary' }))));
