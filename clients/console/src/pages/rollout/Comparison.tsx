// Two versions side by side: their figures, and their models. The address can name them.
import { explain } from '../../api/client';
import type { RolloutStatus, RolloutVersion } from '../../api/types';
import { changed, go, useAddress } from '../../app/address';
import { useLive } from '../../app/live';
import { READ_INSTANCE } from '../../app/needs';
import { lacks } from '../../app/user';
import { useModel } from '../../diagram/models';
import { LazyDifference } from '../../difference/LazyDifference';
import { Loading } from '../../ui/Empty';
import { Actions, Section } from '../../ui/Page';
import { Time } from '../../ui/Time';
import { readComparison, versionName } from './calls';
import { Figures, Summary } from './Figures';
import { UsedFiles } from './UsedFiles';
import { VersionField } from './VersionField';

const PARTS = ['baselineVersion', 'candidateVersion'] as const;

interface ComparisonProps {
  status: RolloutStatus;
  /** At least two, the newest first. */
  versions: RolloutVersion[];
  /** The versions to compare, in place of those in the address. The caller then shows their files. */
  fixed?: Record<string, string>;
}

export function Comparison({ status, versions, fixed }: ComparisonProps) {
  const address = useAddress();
  const named = fixed ?? Object.fromEntries([...address.query].filter(([name]) => PARTS.some((part) => part === name)));
  const lack = lacks(READ_INSTANCE, status.processDefinitionId);
  const { data, error } = useLive(
    async (signal) => (lack ? null : readComparison(status, named, signal)),
    // The server chooses the versions and the period from these.
    [JSON.stringify(named), status.defaultVersion?.version, status.rollout?.startDate, versions[0]?.version],
    // The figures are scans, so they follow the clock and not each change.
    { concerns: () => false, poll: true, everyMs: 5000, quiet: true },
  );
  const baselineVersion = Number(named.baselineVersion ?? (data?.baseline ?? versions[1]!).version);
  const candidateVersion = Number(named.candidateVersion ?? (data?.candidate ?? versions[0]!).version);
  const pair = { baselineVersion, candidateVersion };
  const [before, after] = PARTS.map((part) => versions.find((one) => one.version === pair[part]));
  const isLoading = data === undefined && !error;

  /** Choosing the version of the other side swaps the two. */
  function choose(part: keyof typeof pair, version: number) {
    const swapped = { baselineVersion: candidateVersion, candidateVersion: baselineVersion };
    go(changed(address, swapped[part] === version ? swapped : { ...pair, [part]: version }));
  }

  return (
    <>
      <Section title="Comparison">
        {versions.length > 2 && (!isLoading || named.baselineVersion) && (
          <Actions>
            {PARTS.map((part, at) => (
              <VersionField
                key={part}
                label={at ? 'Candidate' : 'Baseline'}
                status={status}
                versions={versions}
                value={pair[part]}
                onChange={(version) => choose(part, version)}
              />
            ))}
          </Actions>
        )}
        {isLoading && <Loading />}
        {lack && <p class="quiet">You cannot see the figures of the instances. {lack}</p>}
        {Boolean(error) && <p class="problem user-text">{explain(error)}</p>}
        {data && (
          <>
            <Summary comparison={data} />
            <p class="quiet">
              Counts the instances that have started since <Time iso={data.since} />, each for the version in which it
              started.
            </p>
            <Figures status={status} comparison={data} />
            {data.warnings.map((warning) => (
              <p key={warning} class="problem offline user-text">
                {warning}
              </p>
            ))}
          </>
        )}
      </Section>
      {!fixed && !isLoading && before && after && (
        <>
          <Models processId={status.processDefinitionId} before={before} after={after} />
          <UsedFiles before={before} after={after} defaultKey={status.defaultVersion?.processDefinitionKey} />
        </>
      )}
    </>
  );
}

interface ModelsProps {
  processId: string;
  before: RolloutVersion;
  after: RolloutVersion;
  title?: string;
}

export function Models({ processId, before, after, title = 'Changes in the model' }: ModelsProps) {
  const from = useModel(before.processDefinitionKey, processId);
  const into = useModel(after.processDefinitionKey, processId);
  return (
    <Section title={title} card>
      {from && from.xml === into?.xml ? (
        <p class="quiet">The BPMN file is the same in both versions.</p>
      ) : from && into ? (
        <LazyDifference
          kind="bpmn"
          before={from.xml}
          after={into.xml}
          titles={[versionName(before), versionName(after)]}
          processIds={[processId, processId]}
        />
      ) : from === null || into === null ? (
        <p class="quiet">The model of one of the versions cannot be read.</p>
      ) : (
        <Loading />
      )}
    </Section>
  );
}
