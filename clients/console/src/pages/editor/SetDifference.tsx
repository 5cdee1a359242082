// How the files of a set differ from what new instances get now, and which files it has.
import './set.css';
import { LazyDifference } from '../../difference/LazyDifference';
import { withMark } from '../../rollout/marks';
import { Field } from '../../ui/Field';
import { type Fact, factsOf } from './facts';
import { isChanged, type ModelFile } from './file';
import { choices, choose, type FileSet, isDifferent, type Member, type Outsider, releaseOf } from './set';

type MemberProps = { set: FileSet; member: Member };

const names = (members: Member[]) => members.map((one) => one.file.name).join(', ');

export function SetSummary({ set: { members } }: { set: FileSet }) {
  const different = members.filter(isDifferent);
  return (
    <p class="user-text">
      {different.length ? (
        <>
          {different.length === 1 ? 'Differs' : 'Differ'} from what new instances get now:{' '}
          <strong>{names(different)}</strong>
        </>
      ) : (
        'No file differs from what new instances get now.'
      )}
    </p>
  );
}

const Facts = ({ facts }: { facts: Fact[] }) => (
  <>
    {facts.map(({ text, isWarning }, at) => (
      <p key={at} class={`user-text ${isWarning ? 'problem' : 'quiet'}`}>
        {text}
      </p>
    ))}
  </>
);

export const Warnings = ({ set, member }: MemberProps) => (
  <Facts facts={factsOf(member, set.marks).filter((one) => one.isWarning)} />
);

const titleOf = (file: ModelFile, { marks }: FileSet) =>
  file.version && !isChanged(file) ? withMark(`Version ${file.version.number}`, marks.get(file.version.key)) : 'Draft';

/** `isBrief` leaves out the diagrams. */
export function MemberDifference({ set, member, isBrief }: MemberProps & { isBrief?: boolean }) {
  const { file, successions } = member;
  // The processes of one file usually replace the same file.
  const compared = successions.filter(
    ({ replacedText: text }, at) =>
      text && text !== file.text && successions.findIndex((one) => one.replacedText === text) === at,
  );
  return (
    <section class="set-member" aria-label={file.name}>
      <h3 class="user-text">
        {file.name} {!isDifferent(member) && !compared.length && <span class="quiet">unchanged</span>}
      </h3>
      <Facts facts={factsOf(member, set.marks)} />
      {compared.map(({ replaced, replacedText, otherFile }) => (
        <LazyDifference
          key={replaced!.resourceKey}
          kind={file.kind}
          before={replacedText!}
          after={file.text}
          titles={[otherFile ?? `Version ${replaced!.version}`, titleOf(file, set)]}
          isBrief={isBrief}
          isNamed={compared.length > 1}
        />
      ))}
    </section>
  );
}

const REASONS: Record<Outsider['reason'], string> = {
  'left out': 'Left out.',
  bound: 'Keeps the version that was deployed with it, unless you include it.',
  caller: 'Uses a file of this set.',
  unused: 'A draft that these files do not use.',
};

/** The choice applies to all panels and to the deployment. */
export function SetChoices({ set, open }: { set: FileSet; open: ModelFile }) {
  const rows = [
    ...releaseOf(set.members)
      .filter((one) => one.file.id !== open.id && (isDifferent(one) || one.isChosen))
      .map(({ file }) => ({ file, hint: titleOf(file, set), isIncluded: true })),
    ...set.outsiders.map(({ file, reason }) => ({ file, hint: REASONS[reason], isIncluded: false })),
  ].sort((a, b) => a.file.name.localeCompare(b.file.name));
  if (!rows.length) return null;
  return (
    <fieldset class="set-choices">
      <legend>Include</legend>
      {rows.map(({ file, hint, isIncluded }) => (
        <Field key={file.id} label={file.name} hint={hint} inline>
          <input
            type="checkbox"
            checked={choices.get()[set.name]?.[file.id] ?? isIncluded}
            onChange={(event) => choose(set.name, file, event.currentTarget.checked)}
          />
        </Field>
      ))}
    </fieldset>
  );
}
