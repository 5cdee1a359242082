// What `skep check` finds in a release, but not in the versions that it replaces.
import { post } from '../../api/client';
import type { DraftCheck, DraftCheckRequest, DraftFinding } from '../../api/types';
import { encodeFile } from '../../editor/encodeFile';
import type { ModelFile } from './file';
import { type FileSet, releaseOf, withUniqueNames } from './set';

async function check(files: ModelFile[], signal: AbortSignal) {
  if (!files[0]) return [];
  const request: DraftCheckRequest = { files: withUniqueNames(files).map(encodeFile), tenantId: files[0].tenantId };
  return (await post<DraftCheck>('drafts/check', request, signal)).findings;
}

/** A message changes with the names of elements, so it only identifies a finding that has no element. */
const keyOf = ({ rule, processId, elementId, message }: DraftFinding) =>
  JSON.stringify([rule, processId, elementId ?? message]);

/** The members that are not deployed again are checked too, because they read the results of forms and decisions. */
export async function newFindingsOf({ members }: FileSet, signal: AbortSignal) {
  const release = releaseOf(members);
  const findings = await check(
    members.map((one) => one.file),
    signal,
  );
  if (!findings.length) return [];
  const replaced = members.flatMap((member) => {
    const text = release.includes(member)
      ? member.successions.find((one) => one.replacedText)?.replacedText
      : member.file.text;
    return text ? { ...member.file, text } : [];
  });
  const known = (await check(replaced, signal)).map(keyOf);
  return findings.filter((one) => {
    const at = known.indexOf(keyOf(one));
    if (at >= 0) known.splice(at, 1);
    return at < 0;
  });
}
