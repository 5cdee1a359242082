// The releases, and the other deployments that are staged or rolled back: `#/releases`.
import { about } from '../../api/changes';
import { get } from '../../api/client';
import type { ReleaseList } from '../../api/types';
import { go, to } from '../../app/address';
import { useLive } from '../../app/live';
import { memberIds, releaseLink } from '../../rollout/releases';
import { ReleaseState } from '../../rollout/ReleaseState';
import { describeShare } from '../../rollout/terms';
import { Button } from '../../ui/Button';
import { Empty, Loading } from '../../ui/Empty';
import { OfTenant } from '../../ui/Exact';
import { PageHead } from '../../ui/Page';
import { Table } from '../../ui/Table';

function openDeployment(event: SubmitEvent) {
  event.preventDefault();
  go(releaseLink(String(new FormData(event.currentTarget as HTMLFormElement).get('key')).trim()));
}

export default function ReleasesPage() {
  const { data, error } = useLive((signal) => get<ReleaseList>('releases', signal), [], {
    concerns: about('process-definitions', 'deployed-files'),
    poll: true,
  });
  return (
    <>
      <PageHead
        crumbs={<a href={to('processes')}>Processes</a>}
        title="Releases"
        actions={
          <form class="actions" onSubmit={openDeployment}>
            <input name="key" aria-label="Deployment key" placeholder="Deployment key" required pattern="\s*\d+\s*" />
            <Button type="submit" title="Opens any deployment, for example to roll it back as a whole">
              Open deployment
            </Button>
          </form>
        }
      />
      {!data && !error && <Loading />}
      {data?.items.length === 0 && (
        <Empty title="No releases">To create one, select “Stage for a gradual rollout” when you deploy files.</Empty>
      )}
      {!!data?.items.length && (
        <Table label="Releases">
          <thead>
            <tr>
              <th>Release</th>
              <th>State</th>
              <th>Members</th>
              <th class="wide-only">Share</th>
            </tr>
          </thead>
          <tbody>
            {data.items.map((release) => (
              <tr key={release.deploymentKey}>
                <td>
                  <a href={releaseLink(release.deploymentKey)}>{release.deploymentKey}</a>
                  <OfTenant id={release.tenantId} />
                </td>
                <td>
                  <ReleaseState release={release} />
                </td>
                <td class="main user-text">{memberIds(release)}</td>
                <td class="wraps user-text wide-only">
                  {release.rollout?.state === 'RUNNING' && describeShare(release.rollout)}
                </td>
              </tr>
            ))}
          </tbody>
        </Table>
      )}
      {data?.hasMore && <p class="quiet">Older releases are not listed. Open one by its deployment key.</p>}
    </>
  );
}
