// Makes the pictures of the README and the manual: PICTURES=1 node test/run.js test/browser/pictures.test.js
import { test } from 'node:test';
import { expectAccessible, picture, useConsole } from '../support/console.js';
import { fillWithDemo } from '../support/demo.js';

const skip = !process.env.PICTURES && 'PICTURES is not set';
const skep = skip ? null : useConsole({ prepare: fillWithDemo });

async function pictureOf(name, address, ...texts) {
  const page = await skep.open(address, { width: 1440, height: 900 });
  for (const text of texts) await page.getByText(text).filter({ visible: true }).first().waitFor();
  await page.getByText('Loading…').first().waitFor({ state: 'detached' });
  await expectAccessible(page);
  await picture(page, name);
}

const first = async (entity, filter, sort) =>
  (await skep.broker.api('POST', `${entity}/search`, { filter, sort })).items[0];

test('should picture the incidents', { skip }, () => pictureOf('incidents', '#/incidents', 'The card has expired'));

test('should picture a list', { skip }, () =>
  pictureOf('instances', '#/instances?process=travel-claim&state=active', 'Claim settled', /CL-2026-/),
);

test('should picture an instance', { skip }, async () => {
  const { processInstanceKey } = await first('process-instances', {
    processDefinitionId: 'travel-claim',
    hasIncident: true,
  });
  await pictureOf('instance', `#/instance/${processInstanceKey}`, 'Claim settled', 'The bank refuses', 'Ada Lovelace');
});

test('should picture a task', { skip }, async () => {
  const { userTaskKey } = await first('user-tasks', { state: 'CREATED' }, [{ field: 'creationDate', order: 'DESC' }]);
  await pictureOf('tasks', `#/tasks?who=all&task=${userTaskKey}`, 'Damage in EUR');
});

test('should picture the analysis of a process', { skip }, async () => {
  const page = await skep.open('#/analysis?process=travel-claim');
  await page.locator('.diagram-badge.heat').first().waitFor();
  await page.getByText('Loading…').first().waitFor({ state: 'detached' });
  await picture(page, 'analysis');
});
