// The warnings of a deployment, and the list of webhooks.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { expectAccessible, screenshots, useConsole } from '../support/console.js';

const property = (name, value) => `<zeebe:property name="inbound.${name}" value="${value}"/>`;
const process = (id, more = '') => `<process id="${id}" isExecutable="true"><startEvent id="${id}-start">
  <extensionElements><zeebe:properties>${property('type', 'io.camunda:webhook:1')}${property('context', 'orders')}${more}
  </zeebe:properties></extensionElements></startEvent></process>`;
const MODEL = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="t">
  ${process('shop', property('auth.type', 'APIKEY') + property('auth.apiKey', 'k'))}${process('copy')}</definitions>`;

const skep = useConsole({ settings: ['--skep.connectors.enabled=true'] });

test('should warn of a webhook whose address is taken, and list it before the one that listens', async () => {
  const page = await skep.open('#/processes');
  const file = { name: 'shop.bpmn', mimeType: 'text/xml', buffer: Buffer.from(MODEL) };
  await page.locator('input[type=file]').setInputFiles(file);
  await page.getByText(/Element copy-start of copy .* process 'shop' holds it/).waitFor();
  await screenshots(page, 'deployment-warnings');

  await page.getByRole('link', { name: 'Workers' }).click();
  const rows = page.getByRole('group', { name: 'Webhooks', exact: true }).locator('tbody tr');
  assert.match(await rows.first().innerText(), /Path in use[^]*None\s+copy, version 1/);
  assert.match(await rows.last().innerText(), /\/inbound\/orders\s+Listening\s+Any\s+API key\s+shop, version 1/);
  await expectAccessible(page);
  await screenshots(page, 'webhooks');

  // The reason stays readable when the table is wider than the page.
  await page.setViewportSize({ width: 800, height: 800 });
  const reason = await rows.first().locator('.webhook-problem').boundingBox();
  assert.ok(reason.width > 250, `The reason is only ${reason.width} px wide`);
});
