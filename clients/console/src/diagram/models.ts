// The models of deployed processes. They never change, so each is read once.
import { call, unlessForbidden } from '../api/client';
import { useLive } from '../app/live';
import { user } from '../app/user';
import { type Model, readModel } from './model';

const MOST_KEPT = 50;
const models = new Map<string, Promise<Model | null>>();

/** The model of a definition, or null if the server has it no longer or the user may not read it. `processId` matters if its file has several. */
export function modelOf(definitionKey: string, processId = ''): Promise<Model | null> {
  const name = `${definitionKey} ${processId} ${user().name}`;
  const known = models.get(name);
  if (known) return known;
  const file = call<string>('GET', `process-definitions/${definitionKey}/xml`, { text: true });
  const model = unlessForbidden(file, null).then((xml) => (xml ? readModel(xml, processId) : null));
  if (models.size >= MOST_KEPT) models.delete(models.keys().next().value as string);
  models.set(name, model);
  model.then((found) => found ?? Promise.reject()).catch(() => models.delete(name));
  return model;
}

/** As `modelOf`; undefined until it is read, and without a key. */
export const useModel = (definitionKey: string | null | undefined, processId = '') =>
  useLive(async () => (definitionKey ? modelOf(definitionKey, processId) : undefined), [definitionKey, processId], {
    concerns: () => false,
  }).data;
