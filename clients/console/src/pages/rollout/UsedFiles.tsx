// How the decisions, forms and called processes of two versions of a process differ.
import { about } from '../../api/changes';
import { explain } from '../../api/client';
import type { RolloutVersion } from '../../api/types';
import { useLive } from '../../app/live';
import { canMean, outlineOf, type Use } from '../../diagram/outline';
import { LazyDifference } from '../../difference/LazyDifference';
import { readMarks, withMark } from '../../rollout/marks';
import { Loading } from '../../ui/Empty';
import { Section } from '../../ui/Page';
import { deployedWith, describe, openVersion, releasedFor, usedAmong } from '../../rollout/deployed';
import type { ModelFile } from '../editor/file';

/**
 * The files that a version uses, by kind and ID, with undefined for one that cannot be read. The default version has
 * those that new instances get now, and any other version those that were deployed with it.
 */
async function usedBy({ processDefinitionKey: key }: RolloutVersion, isDefault: boolean) {
  const used = new Map<string, ModelFile | undefined>();
  const callers = [await describe('bpmn', key)];
  for (const caller of callers) {
    const file = await openVersion(caller);
    const outline = outlineOf(file);
    const uses = outline.uses.filter((use) => use.id && !canMean(use, outline));
    const own = uses.length ? await deployedWith(caller) : [];
    const isOwn = (use: Use) =>
      use.binding === 'deployment' || (!isDefault && own.some((one) => one.resourceKey === key));
    for (const use of uses) {
      const name = `${use.kind} ${use.id}`;
      if (used.has(name)) continue;
      const version = (isOwn(use) && (await usedAmong(use, own))) || (await releasedFor(use, caller.tenantId));
      used.set(name, version && (await openVersion(version)));
      if (version && use.kind === 'bpmn') callers.push(version);
    }
  }
  return used;
}

interface UsedFilesProps {
  before: RolloutVersion;
  after: RolloutVersion;
  defaultKey: string | undefined;
}

async function readPairs({ before, after, defaultKey }: UsedFilesProps) {
  const read = (one: RolloutVersion) => usedBy(one, one.processDefinitionKey === defaultKey);
  const [from, into, marks] = await Promise.all([read(before), read(after), readMarks()]);
  const titleOf = ({ version }: ModelFile) => withMark(`Version ${version!.number}`, marks.get(version!.key));
  const pairs = new Map<string, { file: ModelFile; text: string; titles: [string, string] }>();
  const unread: string[] = [];
  for (const [name, file] of into) {
    const earlier = from.get(name);
    if (!file || (from.has(name) && !earlier)) unread.push(name.replace(/^\w+ /, ''));
    else if (earlier && earlier.text !== file.text)
      pairs.set(file.id, { file, text: earlier.text, titles: [titleOf(earlier), titleOf(file)] });
  }
  return { pairs: [...pairs.values()], unread };
}

export function UsedFiles(props: UsedFilesProps) {
  const { before, after, defaultKey } = props;
  const { data, error } = useLive(
    () => readPairs(props),
    [before.processDefinitionKey, after.processDefinitionKey, defaultKey],
    { concerns: about('deployed-files', 'process-definitions'), quiet: true },
  );
  if (!data) return error ? <p class="problem user-text">{explain(error)}</p> : <Loading />;
  return (
    <>
      {data.pairs.map(({ file, text, titles }) => (
        <Section key={file.id} title={`Changes in ${file.name}`} card>
          <LazyDifference kind={file.kind} before={text} after={file.text} titles={titles} isNamed />
        </Section>
      ))}
      {data.unread.length > 0 && (
        <p class="quiet user-text">
          Not compared, because they are not deployed or you may not read them: {data.unread.join(', ')}
        </p>
      )}
    </>
  );
}
