// Makes the pictures of the README and the manual: PICTURES=1 node test/run.js test/browser/pictures.test.js
import { test } from 'node:test';
import { HOME } from '../support/broker.js';
import { expectAccessible, useConsole } from '../support/console.js';
import { fillWithDemo } from '../support/demo.js';

const skip = !process.env.PICTURES && 'PICTURES is not set';
const skep = skip ? null : useConsole({ prepare: fillWithDemo });

async function picture(name, address, ...texts) {
  const page = await skep.open(address, { width: 1440, height: 900 });
  for (const text of texts) await page.getByText(text).filter({ visible: true }).first().waitFor();
  await page.getByText('Loading…').first().waitFor({ state: 'detached' });
  await expectAccessible(page);
  await page.screenshot({ path: `${HOME}docs/images/${name}.png` });
}

const first = async (entity, filter) => (await skep.broker.api('POST', `${entity}/search`, { filter })).items[0];

test('should picture the incidents', { skip }, () => picture('incidents', '#/incidents', 'The card has expired'));

test('should picture a list', { skip }, () =>
  picture('instances', '#/instances?process=travel-claim&state=active', 'Claim settled', /CL-2026-/),
);

test('should picture an instance', { skip }, async () => {
  const { processInstanceKey } = await first('process-instances', {
    processDefinitionId: 'travel-claim',
    hasIncident: true,
  });
  await picture('instance', `#/instance/${processInstanceKey}`, 'Claim settled', 'The bank refuses', 'Ada Lovelace');
});

test('should picture a task', { skip }, async () => {
  const { userTaskKey } = await first('user-tasks', { state: 'CREATED' });
  await picture('tasks', `#/tasks?who=all&task=${userTaskKey}`, 'Damage in EUR');
});
