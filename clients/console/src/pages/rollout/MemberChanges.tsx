// The changed members of a release against their other versions. The address can name the process whose figures are shown.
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
import { Comparison, Models } from './Comparison';

interface MemberProps {
  member: ReleaseMember;
  other: ReleaseMemberVersion;
}

const Pending = ({ error }: { error: unknown }) =>
  error ? <p class="problem user-text">{explain(error)}</p> : <Loading />;

export function MemberChanges({ release: { members, tenantId, state } }: { release: Release }) {
  const address = useAddress();
  const compared = members.filter((one) => one.isChanged && one.otherVersion && one.type !== 'RESOURCE');
  const sharesFile = (member: ReleaseMember) =>
    members.some((one) => one !== member && one.resourceName === member.resourceName);
  // An unchanged process can fare differently with a changed decision or form.
  const processes = members.filter((one) => one.type === 'PROCESS' && one.otherVersion);
  const member =
    processes.find((one) => one.key === address.query.get('member')) ??
    processes.find((one) => one.isChanged) ??
    processes[0];
  return (
    <>
      {processes.length > 1 && (
        <Tabs
          label="Processes"
          tabs={processes.map((one) => ({
            label: one.id,
            href: changed(address, { member: one.key }),
            current: one === member,
          }))}
        />
      )}
      {member?.otherVersion && (
        <ProcessFigures key={member.key + state} member={member} other={member.otherVersion} tenantId={tenantId} />
      )}
      {compared.map((one) =>
        one.type === 'PROCESS' ? (
          <Models
            key={one.key}
            title={`Changes in ${sharesFile(one) ? one.id : (one.resourceName ?? one.id)}`}
            processId={one.id}
            before={versionOfMember(one.otherVersion!)}
            after={versionOfMember(one)}
          />
        ) : (
          <FileChanges key={one.key} member={one} other={one.otherVersion!} />
        ),
      )}
    </>
  );
}

function ProcessFigures({ member, other, tenantId }: MemberProps & { tenantId: string }) {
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
    <Section title={`Changes in ${member.resourceName ?? member.id}`} card>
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
