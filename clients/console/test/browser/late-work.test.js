// Overdue tasks and late instances under Needs attention.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deploy, expectAccessible, screenshots, until, useConsole } from '../support/console.js';

const skep = useConsole();
const api = (...call) => skep.broker.api(...call);

const model = (id, targetTime, dueDate) => `
  <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="test">
    <process id="${id}" isExecutable="true">
      <extensionElements><zeebe:properties><zeebe:property name="skep.targetTime" value="${targetTime}"/></zeebe:properties></extensionElements>
      <startEvent id="start"/><sequenceFlow id="flow" sourceRef="start" targetRef="check"/>
      <userTask id="check" name="Check ${id}">
        <extensionElements><zeebe:userTask/><zeebe:taskSchedule dueDate="${dueDate}"/></extensionElements>
      </userTask>
    </process>
  </definitions>`;

test('should lead from Needs attention to the overdue tasks and the late instances', async () => {
  await deploy(skep.broker, {
    'claim.bpmn': model('claim', 'PT1S', '2020-01-01T00:00:00Z'),
    'audit.bpmn': model('audit', 'P1D', '2999-01-01T00:00:00Z'),
  });
  for (const id of ['claim', 'claim', 'audit']) await api('POST', 'process-instances', { processDefinitionId: id });
  await until(
    async () =>
      (await api('POST', 'process-definitions/statistics/late-instances', {})).items[0]?.lateInstanceCount === 2,
  );
  const page = await skep.open('#/');
  const row = (hasText) => page.getByRole('group', { name: 'Paused or stuck' }).getByRole('row').filter({ hasText });

  await row(/^Overdue\s*2 tasks/).waitFor();
  await row(/^Late\s*2 instances of claim/).waitFor();
  assert.equal(await row('audit').count(), 0);
  await expectAccessible(page);
  await screenshots(page, 'overview-late-work');

  await row(/^Late/).getByRole('link').click();
  await until(async () => (await page.locator('tbody tr').filter({ hasText: 'claim' }).count()) === 2);
  await page.goBack();
  await row(/^Overdue/)
    .getByRole('link')
    .click();
  await until(async () => (await page.getByText('Check claim').count()) >= 2);
  assert.equal(await page.getByText('Check audit').count(), 0);
});
