// What an empty cluster offers. It is loaded only then, because it contains the example.
import form from '../../../../../examples/expense/approval.form' with { type: 'text' };
import model from '../../../../../examples/expense/expense.bpmn' with { type: 'text' };
import { post } from '../../api/client';
import type { CreatedProcessInstance } from '../../api/types';
import { go, to } from '../../app/address';
import { useCommand } from '../../app/command';
import { mayOpen } from '../../app/entrance';
import { CREATE_INSTANCE, DEPLOY } from '../../app/needs';
import { lacks, may } from '../../app/user';
import { releaseLink } from '../../rollout/releases';
import { Button } from '../../ui/Button';
import { Empty } from '../../ui/Empty';
import { chosenTenant, TenantChoice } from '../../ui/TenantChoice';
import { sendFiles } from '../processes/staging';

const PROCESS = 'expense';

async function runExample() {
  const tenantId = chosenTenant();
  const body = new FormData();
  body.append('resources', new Blob([model]), 'expense.bpmn');
  body.append('resources', new Blob([form]), 'approval.form');
  body.append('tenantId', tenantId);
  const { release } = await sendFiles(body, false);
  if (release) {
    go(releaseLink(release.deploymentKey));
    throw new Error(release.message);
  }
  const { processInstanceKey } = await post<CreatedProcessInstance>('process-instances', {
    processDefinitionId: PROCESS,
    tenantId,
    variables: { employee: 'Ada', amount: 250 },
  });
  go(to(['instance', processInstanceKey]));
}

export default function FirstSteps() {
  const { run, busy } = useCommand();
  return (
    <section class="card" aria-label="First steps">
      <Empty
        title="No process is deployed"
        action={
          <div class="actions" style={{ justifyContent: 'center', alignItems: 'end', marginTop: '14px' }}>
            <TenantChoice />
            <Button
              kind="primary"
              busy={busy}
              disabled={lacks(DEPLOY, '*') ?? lacks(CREATE_INSTANCE, PROCESS)}
              onClick={() => run('Started the example. Ada’s expense is waiting for approval under Tasks.', runExample)}
            >
              Deploy and start the example
            </Button>
            {mayOpen('editor') && (
              <a class="button" href={to('editor', { new: 'bpmn' })}>
                Draw a process
              </a>
            )}
            {may(DEPLOY, '*') && mayOpen('processes') && (
              <a class="button" href={to('processes')}>
                Deploy your files
              </a>
            )}
          </div>
        }
      >
        The example reimburses an expense after a person has approved it.
      </Empty>
      <p class="quiet" style={{ textAlign: 'center' }}>
        <code>skep init</code> creates a project with a worker. The manual is in the folder <code>docs</code> of Skep’s
        standalone archive and of its sources.
      </p>
    </section>
  );
}
