// Made-up work for a broker: claims and orders at all stages, some of them stopped.
import { readFile } from 'node:fs/promises';
import { deploy, work } from './broker.js';
import { ASSESSMENT, CLAIM } from './models.js';

const ORDER = await readFile(new URL('../../../../examples/order.bpmn', import.meta.url), 'utf8');

export async function fillWithDemo(broker) {
  const post = (path, body = {}) => broker.api('POST', path, body);
  async function serve(type, count, outcome, body) {
    for (let left = count; left > 0;)
      left -= (await work(broker, type, left, (job) => post(`jobs/${job.jobKey}/${outcome}`, body))).length;
  }

  await deploy(broker, { 'travel-claim.bpmn': CLAIM, 'assessment.form': ASSESSMENT, 'order.bpmn': ORDER });
  const claims = [];
  for (let at = 0; at < 90; at++) {
    if (at % 3 === 0) {
      await post('process-instances', {
        processDefinitionId: 'order',
        businessId: `ORD-${1000 + at}`,
        variables: { amount: at * 10 },
      });
      continue;
    }
    const claim = `CL-2026-${400 + at}`;
    const variables = { claim, covered: at % 7 > 0, traveller: 'Ada Lovelace', trip: { from: 'London', to: 'Bern' } };
    await post('process-instances', { processDefinitionId: 'travel-claim', businessId: claim, variables });
    claims.push(claim);
  }
  await serve('check-policy', 50, 'completion');
  const { items: tasks } = await post('user-tasks/search', { filter: { state: 'CREATED' } });
  for (const task of tasks.slice(8))
    await post(`user-tasks/${task.userTaskKey}/completion`, { variables: { damage: 120 } });
  for (const correlationKey of claims.slice(0, 48))
    await post('messages/publication', { name: 'receipts', correlationKey });
  await serve('pay', 9, 'failure', {
    retries: 0,
    errorMessage: 'The bank refuses the transfer: the account is closed',
  });
  await serve('pay', 4, 'completion');
  await serve('collect-payment', 4, 'failure', { retries: 0, errorMessage: 'The card has expired' });
}
