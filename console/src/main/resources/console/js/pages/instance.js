// One instance: where it stands, what it waits for, its variables, and how it got there.
import { changed, go, to } from '../address.js';
import { get, post, Problem, search, unlessMissing } from '../api.js';
import { act, app, close, show } from '../app.js';
import { Canvas } from '../diagram/canvas.js';
import { tokens } from '../diagram/draw.js';
import { h } from '../dom.js';
import { lasted } from '../format.js';
import { definitions, modelOf } from '../parts/definitions.js';
import { elementDetails } from '../parts/element-details.js';
import { Modification } from '../parts/modify.js';
import { nowPanel } from '../parts/now.js';
import { Timeline } from '../parts/timeline.js';
import { Tree } from '../parts/tree.js';
import { button, dialog, empty, keyText, link, saveButton, stateOf, time } from '../parts/ui.js';
import { Variables } from '../parts/variables.js';

/** @typedef {import('../diagram/draw.js').Counts} Counts */
/** @typedef {{instance: ProcessInstance, active: ElementInstance[], activeTotal: number, counts: Map<string, Counts>, taken: Set<string>, waiting: import('../waiting.js').Waiting, variables: Variable[], element: ElementInstance | null}} Shown */

const OPEN_JOBS = ['CREATED', 'FAILED', 'TIMED_OUT', 'RETRIES_UPDATED', 'ERROR_THROWN', 'MIGRATED'];
const OPEN_TASKS = ['CREATING', 'CREATED', 'ASSIGNING', 'UPDATING', 'COMPLETING'];
const NONE = { items: [], page: { totalItems: 0, startCursor: null, endCursor: null } };
/** @type {[string, (one: ElementInstance) => unknown][]} */
const COLUMNS = [
  ['Key', (one) => one.elementInstanceKey], ['Element', (one) => one.elementId], ['Name', (one) => one.elementName], ['Type', (one) => one.type], ['State', (one) => one.state],
  ['Incident', (one) => (one.hasIncident ? 'yes' : 'no')], ['Started', (one) => one.startDate], ['Ended', (one) => one.endDate],
];

/** @param {string} key @returns {import('../app.js').Page} */
export function open(key) {
  /** @type {Shown | null} */
  let shown = null;
  /** @type {Canvas | null} */
  let canvas = null;
  /** @type {Modification | null} */
  let modification = null;
  let missing = false;
  const [tree, timeline, variables] = [new Tree(key), new Timeline(key), new Variables()];
  const tab = () => app.address.query.get('show') ?? 'elements';

  /** @param {AbortSignal} signal */
  async function refresh(signal) {
    /** @type {ProcessInstance} */
    let instance;
    try {
      instance = await get(`process-instances/${key}`, signal);
    } catch (problem) {
      missing = problem instanceof Problem && (problem.status === 404 || problem.status === 400);
      if (missing) return;
      throw problem;
    }
    const filter = { processInstanceKey: key };
    const runs = instance.state !== 'COMPLETED' && instance.state !== 'TERMINATED';
    const scope = app.address.query.get('element') ?? key;
    /** @param {string} entity @param {object} more */
    const ifRunning = (entity, more) => (runs ? unlessMissing(search(entity, { filter: { ...filter, ...more }, limit: 500, signal }), NONE) : Promise.resolve(NONE));
    const [model, active, statistics, flows, incidents, jobs, tasks, messages, states, called, values, element] = await Promise.all([
      modelOf(instance.processDefinitionKey, instance.processDefinitionId), ifRunning('element-instances', { state: 'ACTIVE' }),
      unlessMissing(get(`process-instances/${key}/statistics/element-instances`, signal), NONE), unlessMissing(get(`process-instances/${key}/sequence-flows`, signal), NONE),
      runs ? post(`process-instances/${key}/incidents/search`, { page: { limit: 500 }, filter: { state: 'ACTIVE' } }, signal) : NONE,
      ifRunning('jobs', { state: { $in: OPEN_JOBS } }), ifRunning('user-tasks', { state: { $in: OPEN_TASKS } }), ifRunning('message-subscriptions', { messageSubscriptionState: 'CREATED' }),
      ifRunning('element-instances/wait-states', {}), unlessMissing(search('process-instances', { filter: { parentProcessInstanceKey: key }, limit: 100, signal }), NONE),
      search('variables', { filter: { processInstanceKey: key, scopeKey: scope }, sort: [{ field: 'name' }], limit: 1000, signal }),
      scope === key ? null : unlessMissing(get(`element-instances/${scope}`, signal), null), tab() === 'history' ? timeline.refresh(signal) : tree.refresh(signal),
    ]);
    if (!canvas && model?.shapes.length) canvas = new Canvas(model);
    shown = {
      instance, active: active.items, activeTotal: active.page.totalItems, element, variables: /** @type {Variable[]} */ (values.items),
      counts: new Map(/** @type {ElementStatistics[]} */ (statistics.items).map((one) => [one.elementId, one])), taken: new Set(/** @type {{sequenceFlowId: string, elementId: string}[]} */ (flows.items).flatMap((one) => [one.elementId, one.sequenceFlowId])),
      waiting: { jobs: jobs.items, tasks: tasks.items, messages: messages.items, incidents: incidents.items, states: states.items, called: called.items.filter((/** @type {ProcessInstance} */ one) => one.state === 'ACTIVE'), nodes: model?.nodes ?? new Map() },
    };
  }

  /** Also what has been called may end. @param {import('../changes.js').Change} change */
  const concerns = ({ processInstanceKeys }) => processInstanceKeys.some((one) => one === key || shown?.waiting.called.some((called) => called.processInstanceKey === one));

  /** A click on the diagram chooses the newest instance of the element. @param {string} id */
  async function select(id) {
    if (modification) {
      modification.click(id, Boolean(shown?.active.some((one) => one.elementId === id) || tokens(shown?.counts.get(id))));
      return;
    }
    const { items } = await search('element-instances', { filter: { processInstanceKey: key, elementId: id }, sort: [{ field: 'startDate', order: 'DESC' }], limit: 1 });
    const found = /** @type {ElementInstance | undefined} */ (items[0])?.elementInstanceKey ?? null;
    go(changed(app.address, { element: found === app.address.query.get('element') ? null : found }));
  }

  const cancel = () => show(dialog('Cancel this instance?', h('p', null, 'Everything that runs in it ends, with the processes that it has called. This cannot be undone.'), {
    confirm: 'Cancel instance', danger: true, onconfirm: async () => (await act('Instance canceled', () => post(`process-instances/${key}/cancellation`))) && close(),
  }));

  /** @param {boolean} to */
  const suspend = (to) => act(to ? 'Instance suspended' : 'Instance resumed', async () => {
    try {
      await post(`process-instances/${key}/${to ? 'suspension' : 'resumption'}`);
    } catch (problem) {
      // It is already as it should be: somebody else was faster.
      if (!(problem instanceof Problem && problem.status === 409)) throw problem;
    }
  });

  async function migrate() {
    const [{ askToMigrate }, deployed] = await Promise.all([import('../parts/migrate.js'), definitions(undefined, true)]);
    await askToMigrate(deployed, deployed.find((one) => one.processDefinitionKey === shown?.instance.processDefinitionKey), key, () => { canvas = null; });
  }

  const modify = () => {
    modification = modification ? null : new Modification(key, shown?.waiting.nodes ?? new Map(), () => { modification = null; app.redraw(); });
    app.redraw();
  };

  /** @param {ProcessInstance} instance */
  function head(instance) {
    const runs = instance.state === 'ACTIVE' || instance.state === 'SUSPENDED';
    const stands = instance.state === 'SUSPENDED';
    return h('div', { class: 'head', key: 'head' },
      h('div', null, h('p', { class: 'crumbs' }, link('#/instances', 'Instances'), ' / ', link(to('instances', { process: instance.processDefinitionId, state: 'active' }), instance.processDefinitionName || instance.processDefinitionId)),
        h('h1', null, instance.processDefinitionName || instance.processDefinitionId, ' ', stateOf(instance.state, instance.hasIncident)),
        h('dl', { class: 'facts' }, fact('Key', keyText(key)), fact('Version', String(instance.processDefinitionVersion)), instance.businessId ? fact('Business id', instance.businessId) : null, fact('Started', time(instance.startDate)),
          instance.endDate ? fact('Ended', time(instance.endDate)) : null, fact(instance.endDate ? 'Took' : 'Running for', lasted(instance.startDate, instance.endDate)),
          instance.parentProcessInstanceKey ? fact('Called by', link(to(['instance', instance.parentProcessInstanceKey]), instance.parentProcessInstanceKey)) : null, instance.tags?.length ? fact('Tags', instance.tags.join(', ')) : null)),
      runs ? h('div', { class: 'actions' }, button(stands ? 'Resume' : 'Suspend', () => suspend(!stands)),
        canvas ? button('Move tokens', modify, { pressed: Boolean(modification), disabled: stands, title: stands ? 'Resume it first' : undefined }) : null, button('Migrate', migrate, { disabled: stands, title: stands ? 'Resume it first' : undefined }), button('Cancel instance', cancel, { kind: 'danger' })) : null);
  }

  /** @param {string} name @param {string} label */
  const tabLink = (name, label) => h('a', { role: 'tab', 'aria-selected': String(tab() === name), href: changed(app.address, { show: name === 'elements' ? null : name }) }, label);

  function view() {
    if (missing) return empty('No such instance', 'It has never been here, or it has ended and its history is no longer kept.', link('#/instances', 'Show all instances'));
    if (!shown) return h('p', { class: 'quiet' }, 'Loading…');
    const { instance, element, counts, taken, active, waiting } = shown;
    const runs = instance.state === 'ACTIVE' || instance.state === 'SUSPENDED';
    return [
      head(instance),
      h('div', { class: `split ${runs ? 'with-now' : ''}`, key: 'top' },
        canvas ? h('section', { class: `card diagram ${modification ? 'modifying' : ''}`, key: 'diagram' }, canvas.view({ counts, taken, selected: element?.elementId ?? '', marked: modification?.marks() ?? new Map(), onSelect: select })) : null,
        modification ? modification.view(active) : runs ? nowPanel(active, waiting, { total: shown.activeTotal, state: instance.state }) : null),
      h('div', { class: 'split even', key: 'bottom' },
        h('section', { class: 'card', key: 'steps' }, h('div', { class: 'tab-row' }, h('div', { class: 'tabs', role: 'tablist' }, tabLink('elements', 'Elements'), tabLink('history', 'Time line')),
          saveButton('element-instances', () => ({ filter: { processInstanceKey: key }, sort: [{ field: 'startDate' }] }), COLUMNS, false)), tab() === 'history' ? timeline.view(instance) : tree.view(element?.elementInstanceKey ?? '', waiting.nodes)),
        h('div', { class: 'stack', key: 'side' }, element ? elementDetails(element, waiting) : null,
          variables.view(shown.variables, element?.elementInstanceKey ?? key, element ? element.elementName || element.elementId : 'the whole instance', runs && (!element || element.state === 'ACTIVE')))),
    ];
  }

  return { title: () => `${shown?.instance.processDefinitionName ?? 'Instance'} ${key}`, refresh, view, everyMs: 2000, concerns };
}

/** @param {string} name @param {import('../dom.js').Child} value */
const fact = (name, value) => h('div', { key: name }, h('dt', null, name), h('dd', null, value));
