import { useCommand } from '../../app/command';
import { useLive } from '../../app/live';
import { DEPLOY } from '../../app/needs';
import { lacks } from '../../app/user';
import { readPolicies } from '../../rollout/releases';
import type { NamedProcess } from '../../rollout/statuses';
import { Button } from '../../ui/Button';
import { Section } from '../../ui/Page';
import { setPolicy } from './calls';

/** Shows and switches whether the plain deployments of a process are staged. */
export function StagingPolicy({ process }: { process: NamedProcess }) {
  const { run, busy } = useCommand();
  const { data: policies } = useLive(readPolicies, [], { concerns: () => false, poll: true, everyMs: 10_000 });
  if (!policies) return null;
  const isOn = policies.some(
    (one) => one.processDefinitionId === process.processDefinitionId && one.tenantId === process.tenantId,
  );
  return (
    <Section
      title="Staging policy"
      card
      actions={
        <Button
          busy={busy}
          disabled={lacks(DEPLOY, '*')}
          onClick={() => run(`Staging policy ${isOn ? 'removed' : 'added'}`, () => setPolicy(process, !isOn))}
        >
          {isOn ? 'Remove policy' : 'Stage all deployments'}
        </Button>
      }
    >
      <p>
        {isOn
          ? 'Every changed deployment that contains this process is staged as a release, whichever client sends it.'
          : 'This process has no staging policy, so a plain deployment of a new version gets all new instances at once.'}
      </p>
    </Section>
  );
}
