// The sentences about what deploying a file would replace.
import { isRolledBack, type Marks } from '../../rollout/marks';
import { areEarlier } from '../../ui/EarlierRules';
import { when } from '../../ui/format';
import { isChanged, type ModelFile } from './file';
import { isDifferent, type Member } from './set';
import { isOutdated, type Succession } from './successions';

export interface Fact {
  text: string;
  /** Whether the user should think twice before deploying. */
  isWarning?: boolean;
}

/** Any edit gives a file the current rules, even a moved shape. */
const rulesChange = (file: ModelFile, { replaced, replacedText }: Succession) =>
  areEarlier(replaced?.rules) && replacedText !== file.text && !file.text.includes('skep.rules')
    ? ` It has the rules of ${replaced?.rules}. An edited file gets the current rules, which can change its results, unless it sets the property skep.rules.`
    : '';

function ofDefault(file: ModelFile, succession: Succession, marks: Marks): Fact {
  const { id, isUnknown, replaced, otherFile, boundBy, withheld } = succession;
  if (isUnknown) return { text: `You are not permitted to see whether ${id} has a newer version.` };
  if (replaced && boundBy) return { text: `New instances of ${boundBy} are bound to version ${replaced.version}.` };
  const others = withheld
    .filter(({ version }) => version!.number > (replaced?.version ?? 0) && version!.key !== file.version?.key)
    .map(
      ({ version }) => ` Version ${version!.number} is ${marks.get(version!.key)?.label.toLowerCase() ?? 'withheld'}.`,
    )
    .join('');
  if (!replaced)
    return {
      text: withheld.length ? `${id} has no default version.${others}` : `This will be the first version of ${id}.`,
    };
  const fact = `The default version of ${id} is ${replaced.version}${otherFile ? ` in ${otherFile}` : ''}`;
  const more = others + rulesChange(file, succession);
  if (!isOutdated(file, succession)) return { text: `${fact}.${more}` };
  const by = replaced.deployedBy ? ` by ${replaced.deployedBy}` : '';
  const deployed = replaced.deploymentTime ? `, deployed${by} at ${when(replaced.deploymentTime)}` : '';
  const start =
    !file.version || otherFile
      ? 'Your draft was not opened from it'
      : `${isChanged(file) ? 'Your draft is based on' : 'This is'} version ${file.version.number}`;
  return { text: `${fact}${deployed}. ${start}, and may undo its changes.${more}`, isWarning: true };
}

/** The withheld version whose changes the file has: one with the same content, or the one that it was opened from. */
export function withheldOriginOf(member: Member, marks: Marks) {
  const { file, successions } = member;
  if (!isDifferent(member)) return undefined;
  const withheld = successions.flatMap((one) => one.withheld);
  const isLive = successions.some((one) => !one.boundBy && one.replacedText === file.base.text);
  const origins = [
    ...withheld.filter((one) => one.text === file.text),
    ...(isLive ? [] : [{ ...file, text: file.base.text }, ...withheld.filter((one) => one.text === file.base.text)]),
  ];
  const origin = origins.find((one) => marks.has(one.version?.key ?? ''));
  return (
    origin && { ...marks.get(origin.version!.key)!, number: origin.version!.number, isSame: origin.text === file.text }
  );
}

function ofOrigin(member: Member, marks: Marks): Fact[] {
  const origin = withheldOriginOf(member, marks);
  if (!origin) return [];
  const { isSame, number, label, protectedBy } = origin;
  const start = `${isSame ? 'This is the content of' : 'Your draft is based on'} version ${number}`;
  const protection =
    isSame && protectedBy
      ? ` It belongs to release ${protectedBy}, so a plain deployment does not make it the default.`
      : '';
  return [
    isRolledBack(origin)
      ? {
          text: `${start}, which was ${label.toLowerCase()}. This releases its changes again.${protection}`,
          isWarning: true,
        }
      : { text: `${start}, which is ${label.toLowerCase()}, and has its changes.${protection}` },
  ];
}

export const factsOf = (member: Member, marks: Marks): Fact[] => [
  ...ofOrigin(member, marks),
  ...member.successions.map((one) => ofDefault(member.file, one, marks)),
  ...(isChanged(member.file) && member.file.loss ? [{ text: member.file.loss, isWarning: true }] : []),
];
