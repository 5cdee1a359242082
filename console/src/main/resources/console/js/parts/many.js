// What can be done with the instances that are selected in a list.
import { search } from '../api.js';
import { explain, notify, show } from '../app.js';
import { h } from '../dom.js';
import { askForMany, NOTHING_TO_DO, RUNNING, within } from './batch.js';
import { definitions, nameOf } from './definitions.js';
import { button, dialog } from './ui.js';

/** So many are offered to choose from. */
const MOST_VERSIONS = 30;

/** @param {() => object} selection as the filter of a search @param {() => void} done */
export function commandsForMany(selection, done) {
  /** @param {string} path @param {string} title @param {string} text @param {boolean} [danger] */
  const ask = (path, title, text, danger = false) => () => askForMany({ path, title, text, filter: selection(), danger, done });
  const migrate = () => withOneVersion(selection(), async (source, deployed) => (await import('./migrate.js')).askToMigrate(deployed, source, selection(), done));
  const move = () => withOneVersion(selection(), async (source) => (await import('./move-many.js')).askToMove(source, selection(), done));
  return [
    button('Retry incidents', ask('incident-resolution', 'Retry incidents', 'with an incident will try again what has failed.')),
    button('Suspend', ask('suspension', 'Suspend instances', 'will stand still until resumed.')),
    button('Resume', ask('resumption', 'Resume instances', 'will go on.')),
    button('Move tokens', move), button('Migrate', migrate),
    button('Cancel', ask('cancellation', 'Cancel instances', 'will be canceled, with everything that they have called. Those that another has called end only with it. This cannot be undone.', true), { kind: 'danger' }),
    button('Delete', ask('deletion', 'Delete instances', 'that have ended will be deleted from the history. This cannot be undone.', true), { kind: 'plain' }),
  ];
}

/**
 * Ids of elements mean something in one version only: asks which, if the selection has several.
 * @param {object} selection @param {(source: ProcessDefinition, deployed: ProcessDefinition[]) => Promise<void>} next
 */
async function withOneVersion(selection, next) {
  const fail = (/** @type {unknown} */ error) => notify(explain(error), true);
  try {
    const [keys, deployed] = await Promise.all([versionKeys(selection), definitions(undefined, true)]);
    const versions = deployed.filter((one) => keys.includes(one.processDefinitionKey));
    const goOn = (/** @type {number} */ at) => next(/** @type {ProcessDefinition} */ (versions[at]), deployed).catch(fail);
    if (!versions.length) notify(NOTHING_TO_DO, true);
    else if (keys.length === 1) await goOn(0);
    else {
      show(dialog('Which version?', h('fieldset', null, h('legend', null, 'The selected instances run in several versions. Take those of:'),
        versions.map((one, at) => h('label', { class: 'choice' }, h('input', { type: 'radio', name: 'version', value: String(at), checked: at === 0 }), `${nameOf(one)}, version ${one.version}${one.tenantId === '<default>' ? '' : ` of ${one.tenantId}`}`))),
      { confirm: 'Next', onconfirm: (form) => goOn(Number(new FormData(form).get('version'))) }));
    }
  } catch (error) {
    fail(error);
  }
}

/** Those in which selected instances run. @param {object} selection */
async function versionKeys(selection) {
  /** @type {string[]} */
  const keys = [];
  while (keys.length < MOST_VERSIONS) {
    const { items } = await search('process-instances', { filter: within(selection, { state: RUNNING, ...(keys.length ? { processDefinitionKey: { $notIn: keys } } : {}) }) });
    if (!items.length) break;
    keys.push(...new Set(items.map((/** @type {ProcessInstance} */ one) => one.processDefinitionKey)));
  }
  return keys;
}
