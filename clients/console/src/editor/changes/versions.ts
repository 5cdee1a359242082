// The deployed versions of a draft.
import { useMemo } from 'preact/hooks';
import { about } from '../../api/changes';
import type { DeployedFile } from '../../api/types';
import { useLive } from '../../app/live';
import { defaultOf, openVersion, versionsOf } from '../../rollout/deployed';
import { idsOf } from '../../pages/editor/file';
import { readMarks, withMark } from '../../rollout/marks';
import type { Editing } from '../editing';

const MOST_VERSIONS = 100;

/**
 * The deployed versions of the draft, the newest first, and the text of the chosen one. Without a choice that is the
 * default version, or the newest if all are withheld.
 */
export function useVersions({ kind, draft, tenantId }: Editing, chosenKey = '') {
  const ids = useMemo(() => idsOf({ kind, text: draft.text }), [draft]);
  const { data, error } = useLive(
    async (signal) => {
      const [versions, defaults, marks] = await Promise.all([
        ids.length ? versionsOf({ kind, tenantId }, ids, MOST_VERSIONS, {}, signal) : [],
        Promise.all(ids.map((id) => defaultOf({ kind, tenantId }, id))),
        readMarks(signal),
      ]);
      return { versions, defaultVersion: defaults.find(Boolean), marks };
    },
    [JSON.stringify(ids), tenantId],
    { quiet: true, concerns: about('deployed-files', 'process-definitions', 'decision-definitions') },
  );
  const { versions, defaultVersion, marks } = data ?? {};
  const version = versions?.find((one) => one.resourceKey === chosenKey) ?? defaultVersion ?? versions?.[0];
  const content = useLive(async () => version && (await openVersion(version)).text, [version?.resourceKey], {
    quiet: true,
    concerns: () => false,
  });
  function titleOf({ resourceId, resourceKey, version }: DeployedFile) {
    const name = ids.length > 1 ? `${resourceId}, version ${version}` : `Version ${version}`;
    const isOvertaken =
      resourceKey === defaultVersion?.resourceKey && versions?.some((one) => marks?.has(one.resourceKey));
    return isOvertaken ? `${name}, default` : withMark(name, marks?.get(resourceKey));
  }
  return { versions, version, defaultVersion, titleOf, text: content.data, error: error ?? content.error };
}
