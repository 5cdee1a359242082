// The default, staged and rolled-back versions, and the earlier ones that still have running instances.
import { about } from '../../api/changes';
import type { RolloutStatus, RolloutVersion } from '../../api/types';
import { to } from '../../app/address';
import { useCommand } from '../../app/command';
import { useLive } from '../../app/live';
import { releaseLink } from '../../rollout/releases';
import { markOf } from '../../rollout/statuses';
import { Button } from '../../ui/Button';
import { count } from '../../ui/format';
import { Section } from '../../ui/Page';
import { PageLink } from '../../ui/PageLink';
import { Table } from '../../ui/Table';
import { tenantInLink } from '../../ui/TenantChoice';
import { readRunning, runningIn, versionName } from './calls';
import { lacksMigration, migrateToDefault, whyUncounted } from './migration';

export function Versions({ status, versions }: { status: RolloutStatus; versions: RolloutVersion[] }) {
  const { processDefinitionId: process, tenantId, defaultVersion } = status;
  const { run, busy } = useCommand();
  const { data: running } = useLive((signal) => readRunning(status, signal), [process, tenantId], {
    concerns: about('process-instances', 'incidents'),
  });
  const rows = versions
    .map((one) => ({
      one,
      mark: markOf([status], one.processDefinitionKey),
      figures: running?.find((each) => each.processDefinitionKey === one.processDefinitionKey),
    }))
    .filter(({ mark, figures }) => mark ?? figures);

  function instances({ version }: RolloutVersion, value: number | undefined, incident?: 'yes') {
    if (!value) return <span class="quiet">{running ? 0 : '–'}</span>;
    const query = { process, tenant: tenantInLink(tenantId), version, state: 'active', incident };
    return <PageLink href={to('instances', query)}>{count(value)}</PageLink>;
  }

  return (
    <Section title="Versions">
      <Table label="Versions and their running instances" class="list rollout-table rollout-versions">
        <thead>
          <tr>
            <th>Version</th>
            <th>State</th>
            <th class="number">Running</th>
            <th class="number">With an incident</th>
            <th>
              <span class="hidden">Actions</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ one, mark, figures }) => (
            <tr key={one.version}>
              <td class="main user-text">{versionName(one)}</td>
              <td>
                {mark ? <span class={`state ${mark.kind}`}>{mark.label}</span> : <span class="quiet">Earlier</span>}
              </td>
              <td class="number">{instances(one, figures && runningIn(figures))}</td>
              <td class="number">{instances(one, figures?.activeInstancesWithIncidentCount, 'yes')}</td>
              <td class="row-actions">
                {figures && defaultVersion && one.version !== defaultVersion.version && (
                  <Button
                    kind="plain"
                    busy={busy}
                    disabled={lacksMigration(status)}
                    onClick={() => run('', () => migrateToDefault(status, [one.version]))}
                  >
                    Migrate to version {defaultVersion.version}
                  </Button>
                )}
                {one.deploymentKey && (
                  <a class="button plain" href={releaseLink(one.deploymentKey)}>
                    Whole deployment
                  </a>
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </Table>
      {running === null && (
        <p class="quiet">Earlier versions may also have running instances. {whyUncounted(status)}</p>
      )}
    </Section>
  );
}
