// Which version of a process gets new instances: `#/rollout/PROCESS_ID?tenant=blue`.
import { about } from '../../api/changes';
import { unlessMissing } from '../../api/client';
import type { Release, RolloutStatus, RolloutVersion } from '../../api/types';
import { to, useAddress } from '../../app/address';
import { useLive } from '../../app/live';
import { DEPLOY } from '../../app/needs';
import type { PageProps } from '../../app/routes';
import { useTitle } from '../../app/title';
import { lacks } from '../../app/user';
import { GuardStop } from '../../rollout/GuardStop';
import { readReleases, releaseLink } from '../../rollout/releases';
import { describeShare } from '../../rollout/terms';
import { Button } from '../../ui/Button';
import { show } from '../../ui/Dialog';
import { Empty, Loading } from '../../ui/Empty';
import { OfTenant } from '../../ui/Exact';
import { PageHead } from '../../ui/Page';
import { DEFAULT_TENANT } from '../../ui/TenantChoice';
import { Progress } from '../instances/batch';
import { readDefinitions, readStatus, versionsOf } from './calls';
import { Comparison } from './Comparison';
import { Confirmation, PromotionDialog, rollBack, RollbackDialog } from './decisions';
import { NewInstances } from './NewInstances';
import { RolloutDialog } from './RolloutDialog';
import { StagingPolicy } from './StagingPolicy';
import { Versions } from './Versions';

export default function RolloutPage({ id }: PageProps) {
  const tenantId = useAddress().query.get('tenant') || DEFAULT_TENANT;
  const process = { processDefinitionId: id, tenantId };
  const concerns = about('process-definitions');
  const { data, error } = useLive(
    (signal) => Promise.all([id ? unlessMissing(readStatus(process, signal), null) : null, readReleases(signal)]),
    [id, tenantId],
    { concerns, poll: true },
  );
  const [status, releases = []] = data ?? [];
  const { data: definitions = [] } = useLive((signal) => readDefinitions(process, signal), [id, tenantId], {
    concerns,
  });
  const versions = status ? versionsOf(status, definitions) : [];
  const name = definitions.find((one) => one.version === status?.defaultVersion?.version)?.name || id;
  useTitle(`Rollout of ${name}`);
  return (
    <>
      <PageHead
        crumbs={<a href={to('processes')}>Processes</a>}
        title={
          <>
            Rollout of {name}
            <OfTenant id={tenantId} />
          </>
        }
        actions={status && <Decisions status={status} versions={versions} releases={releases} />}
      />
      {status === undefined && !error && <Loading />}
      {status === null && <Empty title="This process is not deployed" />}
      {status && (
        <>
          <GuardStop status={status}>
            {!status.rollout?.isOfRelease && (
              <Confirmation rollBack={() => rollBack(status, status.defaultVersion!.version)} />
            )}
          </GuardStop>
          <Progress />
          <Share status={status} />
          <Versions status={status} versions={versions} />
          <StagingPolicy process={status} />
          {versions.length > 1 && <Comparison status={status} versions={versions} />}
        </>
      )}
    </>
  );
}

/** The versions that can be rolled out or promoted. That of a running rollout is first, and then the newest. */
function candidatesOf({ defaultVersion, withheldVersions, rollout }: RolloutStatus) {
  const newer = withheldVersions.filter((one) => one.version > (defaultVersion?.version ?? 0));
  const others = newer.filter((one) => one.version !== rollout?.version);
  return rollout?.state === 'RUNNING' ? [rollout, ...others] : others;
}

/** Whether only the requests for releases can release a version. A rollout of its own is confirmed on this page. */
function isOfRelease({ withheldVersions, rollout }: RolloutStatus, releases: Release[], version: number) {
  if (rollout?.version === version && (rollout.isOfRelease || rollout.guardStop)) return Boolean(rollout.isOfRelease);
  const key = withheldVersions.find((one) => one.version === version)?.deploymentKey;
  return releases.some((one) => one.deploymentKey === key && one.isProtected && one.state !== 'PARTLY_RELEASED');
}

const ReleaseButton = ({ of: { deploymentKey = '', version } }: { of: RolloutVersion }) => (
  <a class="button primary" href={releaseLink(deploymentKey)}>
    Open the release of version {version}
  </a>
);

interface DecisionsProps {
  status: RolloutStatus;
  versions: RolloutVersion[];
  releases: Release[];
}

function Decisions({ status, versions, releases }: DecisionsProps) {
  const { defaultVersion, rollout } = status;
  if (rollout?.isOfRelease) return <ReleaseButton of={rollout} />;
  const isFree = ({ version }: RolloutVersion) => !isOfRelease(status, releases, version);
  const candidates = candidatesOf(status).filter(isFree);
  const bound = candidatesOf(status).find((one) => !isFree(one));
  const current = defaultVersion?.version ?? 0;
  const earlier = versions
    .filter(isFree)
    .filter(({ version }) => version < current || (rollout && version === current));
  const isNewestStaged = candidates.length > 0 && status.withheldVersions[0]?.state === 'STAGED';
  const lack = lacks(DEPLOY, '*');
  const noCandidate = rollout?.guardStop ? 'Confirm the rollback first.' : 'Stage a new version first.';
  const obstacle = lack ?? (!candidates.length && noCandidate);
  return (
    <>
      <Button
        kind="danger"
        disabled={lack ?? (!earlier.length && 'There is no earlier version to roll back to.')}
        onClick={() => show(<RollbackDialog status={status} versions={earlier} />)}
      >
        Roll back
      </Button>
      {(!bound || candidates.length > 0) && (
        <>
          <Button
            kind={isNewestStaged && current && !rollout && !bound ? 'primary' : undefined}
            disabled={obstacle || (!current && 'Promote a version first. A rollout needs a default version.')}
            onClick={() => show(<RolloutDialog status={status} candidates={candidates} />)}
          >
            {rollout?.state === 'RUNNING' ? 'Change rollout' : 'Start rollout'}
          </Button>
          <Button disabled={obstacle} onClick={() => show(<PromotionDialog status={status} versions={candidates} />)}>
            Promote
          </Button>
        </>
      )}
      {bound && <ReleaseButton of={bound} />}
    </>
  );
}

function Share({ status }: { status: RolloutStatus }) {
  const { defaultVersion, rollout, warnings } = status;
  const isRunning = rollout?.state === 'RUNNING';
  return (
    <NewInstances
      rollout={rollout}
      countsLabel={isRunning ? `Version ${rollout.version} has` : undefined}
      warnings={warnings}
    >
      <p class="user-text">
        {rollout && isRunning && (
          <strong>
            Version {rollout.version} gets {describeShare(rollout)}.{' '}
          </strong>
        )}
        {defaultVersion
          ? `Version ${defaultVersion.version} is the default, and gets ${isRunning ? 'the others' : 'all new instances'}.`
          : 'Starts by process ID are rejected, and start events do not fire.'}
      </p>
      {!rollout && !candidatesOf(status).length && (
        <p class="quiet">To release a change gradually, select “Stage for a gradual rollout” when you deploy it.</p>
      )}
    </NewInstances>
  );
}
