// What runs, and what has stopped: first the trouble, then the processes.
import { to } from '../address.js';
import { get, post, search, unlessMissing } from '../api.js';
import { about } from '../changes.js';
import { h } from '../dom.js';
import { count, counted, lasted } from '../format.js';
import { empty, link, saveButton, stateOf, time } from '../parts/ui.js';

/** @type {[string, (one: ProcessStatistics) => unknown][]} */
const PROCESS_COLUMNS = [
  ['Process', (one) => one.processDefinitionId], ['Name', (one) => one.latestProcessDefinitionName], ['Running', (one) => total(one)], ['With an incident', (one) => one.activeInstancesWithIncidentCount], ['Tenant', (one) => one.tenantId],
];
/** @type {[string, (one: Incident) => unknown][]} */
const INCIDENT_COLUMNS = [
  ['Key', (one) => one.incidentKey], ['Process', (one) => one.processDefinitionId], ['Instance', (one) => one.processInstanceKey], ['Element', (one) => one.elementId], ['Type', (one) => one.errorType],
  ['Message', (one) => one.errorMessage], ['Since', (one) => one.creationTime], ['Job', (one) => one.jobKey],
];

/** @returns {import('../app.js').Page} */
export function open() {
  /** @type {{processes: ProcessStatistics[], errors: ErrorStatistics[], latest: ProcessInstance[], tasks: number, brokers: string} | null} */
  let shown = null;

  /** @param {AbortSignal} signal */
  async function refresh(signal) {
    const none = { items: [], page: { totalItems: 0, startCursor: null, endCursor: null } };
    const page = { page: { limit: 1000 } };
    const [processes, errors, tasks, latest, topology] = await Promise.all([
      unlessMissing(post('process-definitions/statistics/process-instances', page, signal), none), unlessMissing(post('incidents/statistics/process-instances-by-error', { page: { limit: 50 } }, signal), none),
      unlessMissing(search('user-tasks', { filter: { state: 'CREATED' }, limit: 1, signal }), none),
      unlessMissing(search('process-instances', { sort: [{ field: 'startDate', order: 'DESC' }], limit: 8, signal }), none), unlessMissing(get('topology', signal), null),
    ]);
    const busy = (/** @type {ProcessStatistics} */ one) => one.activeInstancesWithIncidentCount * 1e9 + one.activeInstancesWithoutIncidentCount;
    shown = { processes: processes.items.sort((/** @type {ProcessStatistics} */ a, /** @type {ProcessStatistics} */ b) => busy(b) - busy(a)), errors: errors.items.sort((/** @type {ErrorStatistics} */ a, /** @type {ErrorStatistics} */ b) => b.activeInstancesWithErrorCount - a.activeInstancesWithErrorCount),
      latest: latest.items, tasks: tasks.page.totalItems, brokers: health(topology) };
  }

  function view() {
    if (!shown) return h('p', { class: 'quiet' }, 'Loading…');
    const { processes, errors, latest, tasks, brokers } = shown;
    const stopped = sum(processes, (one) => one.activeInstancesWithIncidentCount);
    const running = stopped + sum(processes, (one) => one.activeInstancesWithoutIncidentCount);
    return [
      h('div', { class: 'head', key: 'head' }, h('h1', null, 'Overview'), h('p', { class: 'quiet' }, brokers)),
      h('div', { class: 'figures', key: 'figures' }, figure(running, 'running', to('instances', { state: 'active' })), figure(stopped, 'with an incident', to('instances', { state: 'active', incident: 'yes' }), stopped ? 'stopped' : ''), figure(tasks, 'open tasks for people', to('tasks'))),
      h('div', { class: 'split even', key: 'lists' },
        h('section', { class: 'card', key: 'processes' }, h('div', { class: 'card-head' }, h('h2', null, 'Processes'), saveButton('running', () => processes, PROCESS_COLUMNS, !processes.length), link('#/processes', 'Deploy or start', 'button plain')),
          processes.length ? h('ul', { class: 'meters' }, processes.map((one) => process(one, Math.max(...processes.map(total))))) : empty('Nothing is deployed yet', 'Deploy a BPMN model to see its instances here.', link('#/processes', 'Deploy a model', 'button primary'))),
        h('section', { class: 'card', key: 'errors' }, h('div', { class: 'card-head' }, h('h2', null, 'Incidents by message'), saveButton('incidents', () => ({ filter: { state: 'ACTIVE' } }), INCIDENT_COLUMNS, !errors.length)),
          errors.length ? h('ul', { class: 'errors' }, errors.map(error)) : empty('No incidents', 'When something stops, it is grouped here by its message.'))),
      latest.length ? h('section', { class: 'card', key: 'latest' }, h('div', { class: 'card-head' }, h('h2', null, 'Started last'), link('#/instances', 'All instances', 'button plain')), h('ul', { class: 'latest' }, latest.map(started))) : null,
    ];
  }

  return { title: () => 'Overview', refresh, view, everyMs: 3000, concerns: about('process-instances', 'incidents', 'user-tasks', 'process-definitions') };
}

/** @param {ProcessStatistics} one */
const total = (one) => one.activeInstancesWithIncidentCount + one.activeInstancesWithoutIncidentCount;

/** @template T @param {T[]} items @param {(item: T) => number} value */
const sum = (items, value) => items.reduce((all, item) => all + value(item), 0);

/** @param {number} value @param {string} label @param {string} href @param {string} [kind] */
const figure = (value, label, href, kind = '') => h('a', { class: `figure ${kind}`, href }, h('strong', null, count(value)), h('span', null, label));

/** @param {ProcessStatistics} one @param {number} most */
function process(one, most) {
  const { processDefinitionId: process, activeInstancesWithIncidentCount: stopped, activeInstancesWithoutIncidentCount: running } = one;
  const share = (/** @type {number} */ value) => `${most ? (value / most) * 100 : 0}%`;
  return h('li', { key: `${process}${one.tenantId}` },
    h('div', { class: 'meter-text' }, link(to('instances', { process, state: 'active' }), one.latestProcessDefinitionName || process), one.hasMultipleVersions ? h('span', { class: 'quiet' }, 'several versions') : null,
      stopped ? link(to('instances', { process, state: 'active', incident: 'yes' }), counted(stopped, 'incident'), 'state stopped') : null, h('span', { class: 'number' }, count(running + stopped))),
    h('div', { class: 'meter', 'aria-hidden': 'true' }, h('span', { class: 'stopped', style: { width: share(stopped) } }), h('span', { class: 'running', style: { width: share(running) } })));
}

/** @param {ProcessInstance} one */
const started = (one) => h('li', { key: one.processInstanceKey }, stateOf(one.state, one.hasIncident), link(to(['instance', one.processInstanceKey]), one.processDefinitionName || one.processDefinitionId),
  h('span', { class: 'quiet wide-only' }, one.businessId ?? one.processInstanceKey), h('span', { class: 'number' }, time(one.startDate)), h('span', { class: 'quiet number wide-only' }, lasted(one.startDate, one.endDate)));

/** @param {ErrorStatistics} one */
const error = ({ errorHashCode, errorMessage, activeInstancesWithErrorCount }) => h('li', { key: errorHashCode },
  link(to('instances', { state: 'active', incident: 'yes', root: errorHashCode }), h('span', { class: 'user-text' }, errorMessage || 'Without a message')), h('span', { class: 'number' }, count(activeInstancesWithErrorCount)));

/** @param {{brokers: {partitions: {health: string, role: string}[]}[], partitionsCount: number, gatewayVersion: string} | null} topology */
function health(topology) {
  if (!topology) return '';
  const partitions = topology.brokers.flatMap((one) => one.partitions);
  const led = partitions.filter((one) => one.role === 'leader' && one.health === 'healthy').length;
  const all = `${counted(topology.brokers.length, 'broker')}, ${counted(topology.partitionsCount, 'partition')}`;
  return led >= topology.partitionsCount ? `${all}, all healthy` : `${all}, ${topology.partitionsCount - led} of them without a healthy leader`;
}
