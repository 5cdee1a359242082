// One changed member of a release against its other version. The address can name the member by its key.
import { about } from '../../api/changes';
import { explain, request } from '../../api/client';
import { decode } from '../../api/encoding';
import type { Release, ReleaseMember, ReleaseMemberVersion } from '../../api/types';
import { changed, useAddress } from '../../app/address';
import { useLive } from '../../app/live';
import { LazyDifference } from '../../difference/LazyDifference';
import { Loading } from '../../ui/Empty';
import { Section } from '../../ui/Page';
import { Tabs } from '../../ui/Tabs';
import { readStatus, versionOfMember } from './calls';
import { Comparison } from './Comparison';

interface MemberProps {
  member: ReleaseMember;
  other: ReleaseMemberVersion;
}

const Pending = ({ error }: { error: unknown }) =>
  error ? <p class="problem user-text">{explain(error)}</p> : <Loading />;

export function MemberChanges({ release: { members, tenantId, state } }: { release: Release }) {
  const address = useAddress();
  const compared = members.filter((one) => one.isChanged && one.otherVersion && one.type !== 'RESOURCE');
  const member = compared.find((one) => one.key === address.query.get('member')) ?? compared[0];
  if (!member?.otherVersion) return null;
  return (
    <>
      <Tabs
        label="Changed members"
        tabs={compared.map((one) => ({
          label: one.id,
          href: changed(address, { member: one.key }),
          current: one === member,
        }))}
      />
      {member.type === 'PROCESS' ? (
        <ProcessChanges key={member.key + state} member={member} other={member.otherVersion} tenantId={tenantId} />
      ) : (
        <FileChanges member={member} other={member.otherVersion} />
      )}
    </>
  );
}

function ProcessChanges({ member, other, tenantId }: MemberProps & { tenantId: string }) {
  const { data: status, error } = useLive(
    (signal) => readStatus({ processDefinitionId: member.id, tenantId }, signal),
    [member.id, tenantId],
    { concerns: about('process-definitions'), quiet: true },
  );
  if (!status) return <Pending error={error} />;
  const fixed = { baselineVersion: String(other.version), candidateVersion: String(member.version) };
  return <Comparison status={status} versions={[member, other].map(versionOfMember)} fixed={fixed} />;
}

async function textOf({ key }: ReleaseMemberVersion, signal: AbortSignal) {
  const response = await request('GET', `deployed-files/${key}/content`, {
    accept: 'application/octet-stream',
    signal,
  });
  return decode(new Uint8Array(await response.arrayBuffer())).text;
}

function FileChanges({ member, other }: MemberProps) {
  const { data: texts, error } = useLive(
    (signal) => Promise.all([textOf(other, signal), textOf(member, signal)]),
    [other.key, member.key],
    // The history may get the files after the release is staged.
    { concerns: about('deployed-files'), quiet: true },
  );
  return (
    <Section title="Changes in the file" card>
      {texts ? (
        <LazyDifference
          kind={member.type === 'FORM' ? 'form' : 'dmn'}
          before={texts[0]}
          after={texts[1]}
          titles={[`Version ${other.version}`, `Version ${member.version}`]}
        />
      ) : (
        <Pending error={error} />
      )}
    </Section>
  );
}
