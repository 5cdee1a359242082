// Retrying what has stopped.
import { call, post, search } from '../../api/client';
import type { Incident } from '../../api/types';

/** Gives the job a retry if it has none left, then resolves the incident. Throws if the element fails again at once. */
export async function retry(incident: Incident, withCurrentInputs = false) {
  const { incidentKey, jobKey, errorType, processInstanceKey, elementInstanceKey } = incident;
  // With current inputs, the engine gives the job that try itself.
  if (!withCurrentInputs && jobKey && errorType.endsWith('NO_RETRIES'))
    await call('PATCH', `jobs/${jobKey}`, { body: { changeset: { retries: 1 } } });
  await post(`incidents/${incidentKey}/resolution`, withCurrentInputs ? { withCurrentInputs } : {});
  const filter = { processInstanceKey, elementInstanceKey, state: 'ACTIVE' };
  const { items } = await search<Incident>('incidents', { filter });
  const again = items.find((one) => BigInt(one.incidentKey) > BigInt(incidentKey));
  if (again) throw new Error(`The retry raised a new incident: ${again.errorMessage.slice(0, 300)}`);
}
