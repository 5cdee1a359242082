// Retrying what has stopped.
import { call, post } from '../api.js';
import { act } from '../app.js';

/** Gives the job another try if it has none left, then lets the element go on. @param {Incident} incident */
export const retry = (incident) => act('Tried again', () => retryQuietly(incident));

/** @param {Incident} incident */
export async function retryQuietly({ incidentKey, jobKey, errorType }) {
  if (jobKey && errorType.endsWith('NO_RETRIES')) await call('PATCH', `jobs/${jobKey}`, { body: { changeset: { retries: 1 } } });
  await post(`incidents/${incidentKey}/resolution`);
}

/** @param {Incident[]} incidents */
export const retryAll = (incidents) => act(`${incidents.length} incidents tried again`, async () => {
  for (const incident of incidents) await retryQuietly(incident);
});
