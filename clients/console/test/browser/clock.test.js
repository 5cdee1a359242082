// The clock control of a broker for development.
import { test } from 'node:test';
import { deploy, expectAccessible, screenshots, until, useConsole } from '../support/console.js';

const MODEL = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" id="d" targetNamespace="t">
  <process id="wait" isExecutable="true"><startEvent id="start"/><sequenceFlow id="f" sourceRef="start" targetRef="week"/>
  <intermediateCatchEvent id="week"><timerEventDefinition><timeDuration>P7D</timeDuration></timerEventDefinition>
  </intermediateCatchEvent></process></definitions>`;

const skep = useConsole({
  settings: ['--zeebe.clock.controlled=true'],
  prepare: (broker) => deploy(broker, { 'wait.bpmn': MODEL }),
});

async function advance(page, duration) {
  await page.getByRole('button', { name: /^Clock/ }).click();
  await page.getByLabel('Advance by').fill(duration);
  await expectAccessible(page);
  await screenshots(page, 'clock');
  await page.getByRole('button', { name: 'Advance', exact: true }).click();
}

test('should advance the clock, count from the engine’s time, and fire the timers that become due', async () => {
  const { processInstanceKey } = await skep.broker.api('POST', 'process-instances', { processDefinitionId: 'wait' });
  const page = await skep.open('#/timers');
  await page.getByText(/in 6 d/).waitFor();

  await advance(page, '100h');
  await page.getByRole('button', { name: 'Clock +4 d 4 h' }).waitFor();
  await page.getByText(/in 2 d/).waitFor();

  await advance(page, '3d');
  await until(
    async () => (await skep.broker.api('GET', `process-instances/${processInstanceKey}`)).state === 'COMPLETED',
  );
});
