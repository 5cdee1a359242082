// What is deployed: deploy by dropping files, start an instance with variables or by its form.
import { to } from '../address.js';
import { call, post } from '../api.js';
import { act, app, close, notify, show } from '../app.js';
import { about } from '../changes.js';
import { Canvas } from '../diagram/canvas.js';
import { h } from '../dom.js';
import { count, counted } from '../format.js';
import { FormView } from '../form/form.js';
import { definitions, formOf, modelOf, nameOf, newest, sameProcess } from '../parts/definitions.js';
import { chosenTenant, readTenants, tenantChoice } from '../parts/tenants.js';
import { button, dialog, empty, field, link, saveButton } from '../parts/ui.js';
import { objectOf } from '../parts/variables.js';

/** @type {[string, (one: ProcessDefinition) => unknown][]} */
const COLUMNS = [
  ['Key', (one) => one.processDefinitionKey], ['Process', (one) => one.processDefinitionId], ['Name', (one) => one.name], ['Version', (one) => one.version], ['Version tag', (one) => one.versionTag],
  ['File', (one) => one.resourceName], ['Tenant', (one) => one.tenantId],
];

/** @returns {import('../app.js').Page} */
export function open() {
  /** @type {ProcessDefinition[] | null} */
  let deployed = null;
  let over = false;
  let sought = '';

  /** @param {FileList | null | undefined} files */
  async function deploy(files) {
    over = false;
    if (!files?.length) return;
    const body = new FormData();
    for (const file of files) body.append('resources', file, file.name);
    body.append('tenantId', chosenTenant());
    const names = [...files].map((file) => file.name).join(', ');
    await act(`${names} deployed`, () => call('POST', 'deployments', { body }));
    deployed = await definitions(undefined, true);
    app.redraw();
  }

  /** @param {boolean} on */
  const drag = (on) => (/** @type {DragEvent} */ event) => {
    event.preventDefault();
    if (over !== on) {
      over = on;
      app.redraw();
    }
  };

  function view() {
    if (!deployed) return h('p', { class: 'quiet' }, 'Loading…');
    const all = deployed;
    const shown = newest(all).filter((one) => `${nameOf(one)} ${one.processDefinitionId}`.toLowerCase().includes(sought.toLowerCase()));
    return [
      h('div', { class: 'head', key: 'head' }, h('h1', null, 'Processes', h('span', { class: 'total' }, count(newest(all).length))), h('div', { class: 'actions' }, all.length > 8 ? h('input', { type: 'search', placeholder: 'Filter by name', 'aria-label': 'Filter by name', oninput: (/** @type {Event} */ event) => { sought = /** @type {HTMLInputElement} */ (event.target).value; app.redraw(); } }) : null,
        saveButton('process-definitions', () => all.filter((one) => shown.some((each) => sameProcess(each, one))), COLUMNS, !shown.length))),
      tenantChoice(),
      h('label', {
        class: `drop ${over ? 'over' : ''}`, key: 'drop', ondragover: drag(true), ondragleave: drag(false), ondrop: (/** @type {DragEvent} */ event) => { event.preventDefault(); void deploy(event.dataTransfer?.files); },
      }, h('input', { type: 'file', multiple: true, accept: '.bpmn,.dmn,.form,.xml,.json,.rpa', onchange: (/** @type {Event} */ event) => {
        const input = /** @type {HTMLInputElement} */ (event.target);
        deploy(input.files).finally(() => (input.value = ''));
      } }), h('strong', null, 'Deploy files'), h('span', null, 'Drop BPMN, DMN and form files here, or click to choose them. Those that belong together go together.')),
      shown.length ? h('div', { class: 'scroll', key: 'list' }, h('table', { class: 'list' }, h('thead', null, h('tr', null, ['Process', 'Version', 'File'].map((name) => h('th', { key: name, class: name === 'File' ? 'wide-only' : '' }, name)), h('th', null, h('span', { class: 'hidden' }, 'Actions')))), h('tbody', null, shown.map((one) => row(one, all))))) : empty('Nothing is deployed yet'),
    ];
  }

  return { title: () => 'Processes', view, everyMs: 10_000, concerns: about('process-definitions'), refresh: async (signal) => { [deployed] = await Promise.all([definitions(signal, true), readTenants(signal)]); } };
}

/** @param {ProcessDefinition} one @param {ProcessDefinition[]} all */
function row(one, all) {
  const versions = all.filter((each) => sameProcess(each, one)).length;
  return h('tr', { key: one.processDefinitionKey },
    h('td', { class: 'main' }, link(to('instances', { process: one.processDefinitionId }), nameOf(one)), h('div', { class: 'quiet mono' }, one.processDefinitionId, one.tenantId === '<default>' ? '' : ` of ${one.tenantId}`)),
    h('td', null, one.version, one.versionTag ? ` (${one.versionTag})` : '', versions > 1 ? h('span', { class: 'quiet' }, ` of ${counted(versions, 'version')}`) : null), h('td', { class: 'quiet wide-only' }, one.resourceName),
    h('td', { class: 'row-actions' }, button('Diagram', () => look(one), { kind: 'plain' }), button('Start', () => start(one))));
}

/** @param {ProcessDefinition} one */
async function look(one) {
  const model = await modelOf(one.processDefinitionKey, one.processDefinitionId);
  if (!model?.shapes.length) notify('This model has no diagram in it.', true);
  else {
    const canvas = new Canvas(model);
    show(dialog(`${nameOf(one)}, version ${one.version}`, h('div', { class: 'diagram' }, canvas.view({})), { wide: true }));
  }
}

/** @param {ProcessDefinition} one */
async function start(one) {
  const form = one.hasStartForm ? await formOf(`process-definitions/${one.processDefinitionKey}/form`, new AbortController().signal) : null;
  const fields = form ? new FormView(form.schema, {}, one.tenantId) : null;
  const content = () => [fields ? fields.view() : field('Variables', h('textarea', { name: 'variables', class: 'mono', rows: 6, value: '{}', spellcheck: 'false' }), 'A JSON object'), field('Business id', h('input', { name: 'businessId' }), 'Optional: what this instance is about, to find it again')];
  /** @type {import('../dom.js').Child} */
  let drawn = null;
  const draw = () => show((drawn = dialog(`Start ${nameOf(one)}`, content(), { confirm: 'Start', onconfirm: submit })));
  // The value of an expression may come when the dialogue has been closed.
  if (fields) fields.onchange = () => { if (app.dialog === drawn) draw(); };
  draw();

  /** @param {HTMLFormElement} element */
  async function submit(element) {
    const data = new FormData(element);
    const businessId = String(data.get('businessId') ?? '').trim();
    let key = '';
    const started = await act('Started', async () => {
      const variables = fields ? await fields.values() : objectOf(String(data.get('variables')));
      key = (await post('process-instances', { processDefinitionKey: one.processDefinitionKey, tenantId: one.tenantId, variables, ...(businessId ? { businessId } : {}) })).processInstanceKey;
    });
    if (!started) return;
    close();
    location.hash = to(['instance', key]);
  }
}
