// Which version a user starts. During a rollout, that decides which start form the user gets.
import { get } from '../api/client';
import type { StartableVersion } from '../api/types';

type Process = { processDefinitionKey: string; processDefinitionId: string };

export const chooseVersion = ({ processDefinitionKey }: Process, signal?: AbortSignal) =>
  get<StartableVersion>(`startable-processes/${processDefinitionKey}/version`, signal);

/** How the request that creates the instance names the process. */
export async function targetOf(process: Process, shown: StartableVersion) {
  const byId = { processDefinitionId: process.processDefinitionId };
  const byKey = { processDefinitionKey: shown.processDefinitionKey };
  if (!shown.startById) return byKey;
  if (!shown.form) return byId;
  // A version with another form may have been released while the user was typing.
  const now = await chooseVersion(process).catch(() => undefined);
  return now?.startById && now.form?.schema === shown.form.schema ? byId : byKey;
}
