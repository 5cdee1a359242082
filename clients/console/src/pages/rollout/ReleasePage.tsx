// A deployment as a whole, whether it was staged or not: `#/release/DEPLOYMENT_KEY`.
import { about } from '../../api/changes';
import { unlessMissing } from '../../api/client';
import type { Release } from '../../api/types';
import { to } from '../../app/address';
import { useLive } from '../../app/live';
import type { PageProps } from '../../app/routes';
import { useTitle } from '../../app/title';
import { GuardStop } from '../../rollout/GuardStop';
import { ReleaseState } from '../../rollout/ReleaseState';
import { describeShare } from '../../rollout/terms';
import { Empty, Loading } from '../../ui/Empty';
import { OfTenant } from '../../ui/Exact';
import { PageHead } from '../../ui/Page';
import { Progress } from '../instances/batch';
import { readRelease } from './calls';
import { Confirmation } from './decisions';
import { MemberChanges } from './MemberChanges';
import { Members } from './Members';
import { NewInstances } from './NewInstances';
import { ReleaseDecisions, rollBackRelease } from './ReleaseDecisions';

const EFFECTS: Record<Release['state'], string> = {
  STAGED: 'This release gets no new instances until you roll it out or promote it.',
  ROLLING_OUT: 'The default versions get the others.',
  STOPPED_BY_GUARD: 'The default versions get all new instances.',
  ROLLED_BACK: 'This release was rolled back, and the default versions get all new instances.',
  RELEASED: 'The members of this release that are the default get all new instances.',
  PARTLY_RELEASED: 'Some processes of this release are the default, and others are withheld.',
  SUPERSEDED: 'A later deployment has replaced this release. To release its files, stage them again.',
};

export default function ReleasePage({ id }: PageProps) {
  const { data: release, error } = useLive(
    async (signal) => (/^\d+$/.test(id) ? unlessMissing(readRelease(id, signal), null) : null),
    [id],
    { concerns: about('process-definitions', 'deployed-files'), poll: true },
  );
  useTitle(`Release ${id}`);
  return (
    <>
      <PageHead
        crumbs={<a href={to('releases')}>Releases</a>}
        title={
          <>
            Release {id}
            {release && <OfTenant id={release.tenantId} />} {release && <ReleaseState release={release} />}
          </>
        }
        actions={release && <ReleaseDecisions release={release} />}
      />
      {release === undefined && !error && <Loading />}
      {release === null && (
        <Empty title="No deployment with this key has versions">
          A deployment of unchanged files creates none, and versions can be deleted.
        </Empty>
      )}
      {release && (
        <>
          <GuardStop status={release}>
            <Confirmation rollBack={() => rollBackRelease(release)} />
          </GuardStop>
          <Progress />
          <Share release={release} />
          <Members release={release} />
          <MemberChanges release={release} />
        </>
      )}
    </>
  );
}

function Share({ release: { state, isProtected, members, rollout, warnings } }: { release: Release }) {
  // The members' table has the counts of the processes. Those of the release are shown unless they repeat them.
  const isOfMember = members.some(
    ({ rollout: own }) => own && own.instances === rollout?.instances && own.withIncidents === rollout.withIncidents,
  );
  return (
    <NewInstances
      rollout={rollout}
      countsLabel={isOfMember ? undefined : 'Used by other processes in'}
      warnings={warnings}
    >
      <p class="user-text">
        {rollout?.state === 'RUNNING' && <strong>This release gets {describeShare(rollout)}. </strong>}
        {EFFECTS[state]}
      </p>
      {isProtected && (
        <p class="quiet">An application that deploys its files again when it restarts does not change this.</p>
      )}
    </NewInstances>
  );
}
