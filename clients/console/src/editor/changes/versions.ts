// The deployed versions of a draft, and the files that a replay of it needs.
import { useMemo } from 'preact/hooks';
import { about } from '../../api/changes';
import type { DeployedFile } from '../../api/types';
import { useLive } from '../../app/live';
import { parseModel } from '../../difference/xml';
import { contentOf, versionsOf } from '../../pages/editor/deployed';
import { kindOf } from '../../pages/editor/file';
import { marked, useRollouts } from '../../rollout/statuses';
import type { Editing, TextFile } from '../editing';

const MOST_VERSIONS = 100;

/** What a file defines, and what it refers to. IDs have the prefix of their kind, such as `process:`. */
interface Outline {
  file: TextFile;
  /** The IDs under which its versions are deployed. */
  resourceIds: string[];
  defines: string[];
  /** An expression is the prefix alone. */
  uses: string[];
}

function outlineOf(file: TextFile): Outline {
  try {
    if (kindOf(file.name) === 'form') {
      const id = String(JSON.parse(file.text).id);
      return { file, resourceIds: [id], defines: [`form:${id}`], uses: [] };
    }
    const model = parseModel(file.text);
    const all = (selector: string, attribute: string, prefix = '') =>
      [...model.querySelectorAll(selector)].map(
        (one) => prefix + (one.getAttribute(attribute) ?? '').replace(/^=[^]*/, ''),
      );
    if (kindOf(file.name) === 'dmn')
      return { file, resourceIds: [model.documentElement.id], defines: all('decision', 'id', 'decision:'), uses: [] };
    const resourceIds = all('process[isExecutable="true"]', 'id');
    const uses = [
      ...all('calledElement[processId]', 'processId', 'process:'),
      ...all('calledDecision[decisionId]', 'decisionId', 'decision:'),
      ...all('formDefinition[formId]', 'formId', 'form:'),
    ];
    return { file, resourceIds, defines: resourceIds.map((id) => `process:${id}`), uses };
  } catch {
    // Problems reports such a file.
    return { file, resourceIds: [], defines: [], uses: [] };
  }
}

const calls = (caller: Outline, { defines }: Outline) =>
  caller.uses.some((used) => defines.some((id) => id === used || (used.endsWith(':') && id.startsWith(used))));

/** The processes whose instances can be replayed against the draft, and the draft with the other files that it calls. */
export function replayOf({ kind, draft, others }: Editing) {
  const own = outlineOf(draft);
  const rest = others.map(outlineOf);
  const needed = new Set([own]);
  for (const caller of needed) for (const other of rest) if (calls(caller, other)) needed.add(other);
  const callers = kind === 'bpmn' ? [] : rest.filter((one) => calls(one, own));
  return {
    processIds: kind === 'bpmn' ? own.resourceIds : callers.flatMap((one) => one.resourceIds),
    files: [...needed].map(({ file, resourceIds }) => ({
      file,
      processIds: kindOf(file.name) === 'bpmn' ? resourceIds : [],
    })),
  };
}

/** The deployed versions of the draft, the latest first, and the text of the chosen or the latest one. */
export function useVersions({ kind, draft, tenantId }: Editing, chosenKey = '') {
  const ids = useMemo(() => outlineOf(draft).resourceIds, [draft]);
  const versions = useLive(
    async (signal) => (ids.length ? versionsOf({ kind, tenantId }, ids, MOST_VERSIONS, signal) : []),
    [JSON.stringify(ids), tenantId],
    { quiet: true, concerns: about('deployed-files', 'process-definitions', 'decision-definitions') },
  );
  const version = versions.data?.find((one) => one.resourceKey === chosenKey) ?? versions.data?.[0];
  const key = version?.resourceKey;
  const content = useLive(async (signal) => version && (await contentOf(version, signal)).text, [key], {
    quiet: true,
    concerns: () => false,
  });
  const rollouts = useRollouts(kind === 'bpmn');
  const titleOf = ({ resourceId, resourceKey, version }: DeployedFile) =>
    marked(ids.length > 1 ? `${resourceId}, version ${version}` : `Version ${version}`, rollouts, resourceKey);
  return { versions: versions.data, version, titleOf, text: content.data, error: versions.error ?? content.error };
}
