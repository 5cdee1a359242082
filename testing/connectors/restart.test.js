import assert from 'node:assert/strict';
import { test } from 'node:test';
import { startBroker } from './support/broker.js';
import { startMock } from './support/mock.js';
import { taskModel } from './support/models.js';

test('the REST connector sends a secret and maps the response after kill -9', async (t) => {
  const mock = await startMock(() => ({ body: { id: 7 } }));
  t.after(() => mock.stop());
  const broker = await startBroker({
    settings: { 'skep.connectors.http.allowedHosts': mock.host },
    secrets: { KEY: 's3cret-0123456789' },
  });
  t.after(() => broker.stop());
  const inputs = { method: 'GET', url: mock.url, 'authentication.type': 'bearer', 'authentication.token': '{{secrets.KEY}}' };
  const headers = { resultExpression: '={id: response.body.id}' };
  await broker.deploy({ 'call.bpmn': taskModel('call', 'io.camunda:http-json:1', inputs, headers) });

  await broker.restart();
  const outcome = await broker.outcome(await broker.createInstance('call'));

  assert.deepEqual(outcome, { state: 'COMPLETED', incident: undefined, variables: { id: 7 } });
  assert.equal(mock.requests[0].headers.authorization, 'Bearer s3cret-0123456789');
});
