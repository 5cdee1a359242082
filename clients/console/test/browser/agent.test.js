import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { after, test } from 'node:test';
import { deploy, expectAccessible, screenshots, until, useConsole } from '../support/console.js';

const REPLY = '<img src=x onerror=alert(1)> is **lost**';
const CALL = { id: 'call_1', type: 'function', function: { name: 'find_order', arguments: '{"orderId":"7"}' } };

const model = createServer(async (request, response) => {
  const hasResult = (await json(request)).messages.at(-1).role === 'tool';
  const message = hasResult ? { content: REPLY } : { tool_calls: [CALL] };
  const usage = { prompt_tokens: hasResult ? 1200 : 100, completion_tokens: 20 };
  response.end(JSON.stringify({ model: 'local', choices: [{ message }], usage }));
});
await once(model.listen(0, '127.0.0.1'), 'listening');
after(() => model.close().closeAllConnections());
const host = `127.0.0.1:${model.address().port}`;

const EXAMPLE = readFileSync(new URL('../../../../examples/agent/support.bpmn', import.meta.url), 'utf8')
  .replace('{{secrets.MODEL_URL}}', `http://${host}`)
  .replace('{{secrets.MODEL_NAME}}', 'local')
  .replace('<zeebe:input ', '<zeebe:input target="data.memory.storage.type" source="=storage"/>$&');

const skep = useConsole({
  users: { clerk: 'operate', boss: 'administer' },
  settings: [
    '--skep.connectors.enabled=true',
    '--skep.connectors.aiAgent.enabled=true',
    `--skep.connectors.http.allowedHosts=${host}`,
    '--skep.personalData.variables=toolCallResult',
  ],
  prepare: (broker) => deploy(broker, { 'support.bpmn': EXAMPLE }),
});

async function openConversation(storage, user) {
  const { api } = skep.broker;
  const variables = { question: 'Where is order 7?', storage };
  const { processInstanceKey } = await api('POST', 'process-instances', { processDefinitionId: 'support', variables });
  const filter = { processInstanceKey, state: 'COMPLETED' };
  await until(async () => (await api('POST', 'process-instances/search', { filter })).items.length);
  const page = await skep.open(`#/instance/${processInstanceKey}`, { user });
  return { page, card: page.getByRole('region', { name: 'AI agent conversations' }) };
}

for (const storage of ['in-process', 'camunda-document']) {
  test(`should show messages, tool calls and tokens as text (${storage})`, async () => {
    const { page, card } = await openConversation(storage, 'boss');

    await card.getByText(REPLY).waitFor();

    assert.equal(
      await card.locator('summary').textContent(),
      'Answer the question 2 model calls, 1,300 input and 40 output tokens',
    );
    const entries = await card.getByRole('listitem').allInnerTexts();
    assert.deepEqual(
      entries.map((entry) => entry.replace(/\s+/g, ' ')),
      [
        'Prompt Where is order 7?',
        'Model local, 100 input and 20 output tokens',
        'Call of find_order {"orderId":"7"}',
        'Result of find_order {"id":"7","status":"lost in transit","total":42}',
        `Model local, 1,200 input and 20 output tokens ${REPLY}`,
      ],
    );
    await expectAccessible(page);
    await screenshots(page, 'instance-agent');
  });
}

test('should hide a conversation that repeats a masked variable', async () => {
  const { card } = await openConversation('in-process', 'clerk');

  await card.getByText('Conversations are hidden, because they contain masked variables: toolCallResult.').waitFor();

  assert.equal(await card.getByRole('listitem').count(), 0);
});
