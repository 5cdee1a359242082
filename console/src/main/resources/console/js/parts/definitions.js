// What is deployed. Models never change, so each is read once.
import { get, call, searchAll, unlessMissing } from '../api.js';
import { readModel } from '../diagram/model.js';

/** @type {{all: ProcessDefinition[], readAtMs: number}} */
const known = { all: [], readAtMs: 0 };
/** @type {Map<string, Promise<import('../diagram/model.js').Model | null>>} */
const models = new Map();

/** All versions, by name, the newest version first. @param {AbortSignal} [signal] @param {boolean} [now] even if they were read a moment ago */
export async function definitions(signal, now = false) {
  if (now || Date.now() - known.readAtMs > 10_000) {
    const all = /** @type {ProcessDefinition[]} */ (await searchAll('process-definitions', signal ? { signal } : {}, 10_000));
    // Versions stay together also if their name has changed: the newest says where.
    const names = new Map(all.sort((a, b) => a.version - b.version).map((one) => [one.processDefinitionId, nameOf(one)]));
    const name = (/** @type {ProcessDefinition} */ one) => names.get(one.processDefinitionId) ?? '';
    all.sort((a, b) => name(a).localeCompare(name(b)) || a.processDefinitionId.localeCompare(b.processDefinitionId) || a.tenantId.localeCompare(b.tenantId) || b.version - a.version);
    known.all = all;
    known.readAtMs = Date.now();
  }
  return known.all;
}

/** @param {{name: string | null, processDefinitionId: string}} definition */
export const nameOf = ({ name, processDefinitionId }) => name || processDefinitionId;

/** Whether two are versions of one process. @param {ProcessDefinition | undefined} a @param {ProcessDefinition} b */
export const sameProcess = (a, b) => a?.processDefinitionId === b.processDefinitionId && a.tenantId === b.tenantId;

/** The newest version of each process, also of those that tenants have under one id. @param {ProcessDefinition[]} all */
export const newest = (all) => all.filter((one, at) => !sameProcess(all[at - 1], one));

/** One version for each process id. @param {ProcessDefinition[]} all */
export const latest = (all) => all.filter((one, at) => all[at - 1]?.processDefinitionId !== one.processDefinitionId);

/** @param {string} key @param {string} processId */
export function modelOf(key, processId) {
  let model = models.get(key);
  if (!model) {
    model = unlessMissing(call('GET', `process-definitions/${key}/xml`, { text: true }), null).then((xml) => (xml ? readModel(xml, DOMParser, processId) : null));
    models.set(key, model);
    model.catch(() => models.delete(key));
  }
  return model;
}

/** @param {string} path @param {AbortSignal} signal @returns {Promise<Form | null>} */
export const formOf = (path, signal) => unlessMissing(get(path, signal), null);
