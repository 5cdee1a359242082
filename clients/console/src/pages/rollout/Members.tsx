// The processes and files of a release, and how each differs from its other version.
import type { Release, ReleaseMember } from '../../api/types';
import { MEMBER_TYPES } from '../../rollout/releases';
import { rolloutLink } from '../../rollout/statuses';
import { count } from '../../ui/format';
import { Section } from '../../ui/Page';
import { Table } from '../../ui/Table';

function changeOf({ isChanged, otherVersion }: ReleaseMember) {
  if (!otherVersion) return 'New';
  return `${isChanged ? 'Differs from' : 'Same as'} version ${otherVersion.version}`;
}

export function Members({ release: { members, tenantId } }: { release: Release }) {
  const hasCounts = members.some((one) => one.rollout);
  return (
    <Section title="Members">
      <Table label="Members of the release">
        <thead>
          <tr>
            <th>ID</th>
            <th>Type</th>
            <th>Version</th>
            <th>Change</th>
            {hasCounts && <th class="number">Instances</th>}
            {hasCounts && <th class="number">Had an incident</th>}
          </tr>
        </thead>
        <tbody>
          {members.map((one) => (
            <tr key={one.key}>
              <td class="main user-text">
                {one.type === 'PROCESS' ? (
                  <a href={rolloutLink({ processDefinitionId: one.id, tenantId })}>{one.id}</a>
                ) : (
                  one.id
                )}
                {one.type === 'DECISION_REQUIREMENTS' && ` (${one.resourceName})`}
              </td>
              <td>{MEMBER_TYPES[one.type]}</td>
              <td>
                {one.version} {one.isDefault && <span class="state ended">Default</span>}
              </td>
              <td class={one.isChanged ? undefined : 'quiet'}>{changeOf(one)}</td>
              {hasCounts && <td class="number">{one.rollout && count(one.rollout.instances)}</td>}
              {hasCounts && <td class="number">{one.rollout && count(one.rollout.withIncidents)}</td>}
            </tr>
          ))}
        </tbody>
      </Table>
    </Section>
  );
}
