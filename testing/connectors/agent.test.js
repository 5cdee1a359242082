// The AI agent in a real broker, with a scripted model. The last test checks all requests against the providers' SDK types.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { HOME, startBroker } from './support/broker.js';
import { startMock } from './support/mock.js';
import { escapeXml, processModel } from './support/models.js';
import { apiOf, assertSdkTypes } from './support/sdk-types.js';
import { until } from './support/until.js';

const SUB_PROCESS = 'io.camunda.agenticai:aiagent-job-worker:1';
const COLLECTED = '={id: toolCall._meta.id, name: toolCall._meta.name, content: toolCallResult}';
const SECRETS = { KEY: 'model-key-0123', SHOP: 'shop-token-0123', MODEL_NAME: 'local' };
let broker, model, shop;

before(async () => {
  [model, shop] = await Promise.all([startMock(), startMock()]);
  broker = await startBroker({
    secrets: { ...SECRETS, MODEL_URL: `${model.url}/v1` },
    settings: {
      'skep.connectors.aiAgent.enabled': true,
      'skep.connectors.http.allowedHosts': `${model.host},${shop.host}`,
      'skep.connectors.openai.url': `${model.url}/v1`,
      'skep.connectors.anthropic.url': model.url,
    },
  });
});
after(() => Promise.all([broker?.stop(), model?.stop(), shop?.stop()]));

/** Has the model give these responses in turn: a text, a list of `[tool, arguments]`, or a promise. Returns its requests. */
function script(...responses) {
  const requests = [];
  shop.requests.length = 0;
  model.answer = async ({ url, json }) => {
    const step = requests.push(json);
    const response = await responses[step - 1];
    const text = typeof response === 'string' ? response : '';
    const calls = (text ? [] : response).map(([name, input], at) => ({ id: `call_${step}_${at}`, name, input }));
    if (url.endsWith('/messages')) {
      const thinking = { type: 'thinking', thinking: 'Let me see.', signature: 'c2ln' };
      const content = text ? [{ type: 'text', text }] : [thinking, ...calls.map((call) => ({ type: 'tool_use', ...call }))];
      return { body: { content, stop_reason: text ? 'end_turn' : 'tool_use', usage: { input_tokens: 10, output_tokens: 3 } } };
    }
    const tool_calls = calls.map(({ id, name, input }) => ({ id, type: 'function', function: { name, arguments: JSON.stringify(input) } }));
    const choice = { message: { role: 'assistant', content: text || null, tool_calls }, finish_reason: text ? 'stop' : 'tool_calls' };
    return { body: { choices: [choice], usage: { prompt_tokens: 10, completion_tokens: 3 } } };
  };
  return requests;
}

const inputs = (sources) =>
  Object.entries(sources)
    .map(([target, source]) => `<zeebe:input target="${target}" source="${escapeXml(source)}"/>`)
    .join('');

const provider = (type, more = {}) => ({
  'provider.type': type,
  [`provider.${type}.authentication.apiKey`]: '{{secrets.KEY}}',
  [`provider.${type}.model.model`]: 'a-model',
  // Anthropic has deprecated its sampling parameters, and its SDK no longer has them.
  ...(type === 'anthropic' ? {} : { [`provider.${type}.model.parameters.temperature`]: '=0.5' }),
  'data.systemPrompt.prompt': 'Be brief.',
  'data.userPrompt.prompt': 'Where is order 7?',
  ...more,
});

/** Its body has a secret and an argument in the same field. */
const shopTool = () => `
  <serviceTask id="ask_shop"><documentation>Asks the shop</documentation><extensionElements>
    <zeebe:taskDefinition type="io.camunda:http-json:1"/>
    <zeebe:ioMapping>${inputs({
      method: 'POST',
      url: shop.url,
      'body.signed': '="{{secrets.SHOP}} " + fromAi(toolCall.text, "A question")',
      'body.data': '=fromAi(toolCall.data, "More data", "object", null, {required: false})',
    })}</zeebe:ioMapping>
    <zeebe:taskHeaders><zeebe:header key="resultExpression" value="={toolCallResult: response.body}"/></zeebe:taskHeaders>
  </extensionElements></serviceTask>`;

const HUMAN = '<userTask id="ask_human" name="Asks a person"><extensionElements><zeebe:userTask/></extensionElements></userTask>';

const agent = (sources, content, headers = '') => `
  <startEvent id="start"/><sequenceFlow id="flow" sourceRef="start" targetRef="agent"/>
  <adHocSubProcess id="agent"><extensionElements>
    <zeebe:taskDefinition type="${SUB_PROCESS}"/>
    <zeebe:adHoc outputCollection="toolCallResults" outputElement="${COLLECTED}"/>
    <zeebe:ioMapping>${inputs({ agentContext: '=previous', ...sources })}<zeebe:output source="=agent" target="agent"/></zeebe:ioMapping>
    ${headers}
  </extensionElements>${content}</adHocSubProcess>`;

async function start(id, content, variables, definitions = '') {
  await broker.deploy({ [`${id}.bpmn`]: processModel(id, content).replace('<process ', `${definitions}<process `) });
  return broker.createInstance(id, variables);
}

async function completed(key) {
  const { state, incident, variables } = await broker.outcome(key);
  assert.equal(state, 'COMPLETED', incident?.errorMessage);
  return variables;
}

const openTask = (processInstanceKey) =>
  until('a user task', async () => (await broker.search('user-tasks', { processInstanceKey, state: 'CREATED' }))[0]);

const complete = ({ userTaskKey }, variables = {}) => broker.api('POST', `user-tasks/${userTaskKey}/completion`, { variables });

function upload(name, type, content) {
  const body = new FormData();
  body.append('file', new Blob([content], { type }), name);
  return broker.api('POST', 'documents', body);
}

const toolTexts = (request) => request.messages.filter(({ role }) => role === 'tool').map(({ content }) => content);

test('should run the example', async () => {
  const requests = script([['find_order', { orderId: '7' }]], [['request_refund', { amount: 42 }]], 'Refunded.');
  await broker.deploy({ 'support.bpmn': await readFile(join(HOME, 'examples/agent/support.bpmn')) });
  const key = await broker.createInstance('support', { question: 'Where is order 7?' });

  await complete(await openTask(key));

  assert.equal((await completed(key)).reply, 'Refunded.');
  assert.deepEqual(requests[0].tools[1].function.parameters, {
    type: 'object',
    properties: { amount: { type: 'number', description: 'The amount in euros' } },
    required: ['amount'],
  });
  assert.deepEqual(toolTexts(requests[2]).map(JSON.parse), [{ id: '7', status: 'lost in transit', total: 42 }, { refunded: 42 }]);
});

for (const [type, storage] of [['openai', 'in-process'], ['anthropic', 'camunda-document']]) {
  test(`should run parallel tools, send documents and continue a conversation with ${type}`, async () => {
    const files = [await upload('a.pdf', 'application/pdf', '%PDF'), await upload('b.png', 'image/png', 'PNG')];
    const invoice = await upload('invoice.txt', 'text/plain', 'Total: 42');
    const calls = [['ask_shop', { text: 'one' }], ['ask_shop', { text: 'two' }], ['unknown', {}]];
    const requests = script(calls, '{"days": 2}', '{"days": 3}');
    shop.answer = ({ json }) => ({ body: json.signed.endsWith('one') ? { first: true } : { invoice } });
    const sources = provider(type, {
      'data.userPrompt.documents': '=files',
      'data.memory.storage.type': storage,
      'data.response.format.type': 'json',
      'data.response.format.schema': '={type: "object", properties: {days: {type: "number"}}}',
      'data.response.includeAgentContext': '=true',
    });

    const first = (await completed(await start(type, agent(sources, shopTool()), { files }))).agent;
    const second = (await completed(await broker.createInstance(type, { previous: first.context }))).agent;

    assert.deepEqual([first.responseJson, second.responseJson], [{ days: 2 }, { days: 3 }]);
    assert.deepEqual(second.context.metrics, { modelCalls: 3, tokenUsage: { inputTokenCount: 30, outputTokenCount: 9 } });
    assert.equal('document' in second.context, storage === 'camunda-document');
    assert.equal(shop.requests.length, 2);
    assert.match(JSON.stringify(requests[2]), /JVBERg==.*UE5H.*first.*no tool with this name.*Total: 42.*days.*order 7/);
    assert.ok(!JSON.stringify(second).includes(SECRETS.KEY));
  });
}

test('should never resolve a secret, a function or a document that the model names', async () => {
  const stored = await upload('private.txt', 'text/plain', 'Private text');
  const external = { 'camunda.document.type': 'external', url: `${shop.url}/external` };
  const call = { 'camunda.function.type': 'getText', params: [stored] };
  const refused = [{ text: '{{secrets.SHOP}}' }, { text: 'secrets.SHOP' }, ...[call, external, stored].map((data) => ({ text: 'a', data }))];
  const requests = script([...refused, { text: 'plain' }].map((one) => ['ask_shop', one]), '{{secrets.KEY}}', 'Done.');
  // A tool whose result echoes what the model wrote.
  shop.answer = () => ({ body: { text: '{{secrets.KEY}}', call, external, stored } });
  const sources = provider('openai', { 'data.response.includeAgentContext': '=true' });

  const { context, responseText } = (await completed(await start('data', agent(sources, shopTool())))).agent;
  await completed(await broker.createInstance('data', { previous: context }));

  assert.deepEqual(shop.requests.map(({ json }) => json?.signed), [`${SECRETS.SHOP} plain`]);
  assert.deepEqual(toolTexts(requests[1]).map((text) => text.startsWith('The tool was not run')), [true, true, true, true, true, false]);
  assert.equal(responseText, '{{secrets.KEY}}');
  for (const hidden of [SECRETS.KEY, SECRETS.SHOP, 'Private text']) assert.ok(!JSON.stringify([requests, context]).includes(hidden), hidden);
});

test('should cancel running tools for an event', async () => {
  const requests = script([['ask_human', {}]], 'Stopped.');
  const handler = `
    <subProcess id="handler" triggeredByEvent="true">
      <startEvent id="signaled" isInterrupting="false"><signalEventDefinition signalRef="stop"/></startEvent>
      <sequenceFlow id="to-note" sourceRef="signaled" targetRef="note"/>
      <scriptTask id="note"><extensionElements>
        <zeebe:script expression="=&quot;Please stop&quot;" resultVariable="toolCallResult"/>
      </extensionElements></scriptTask>
    </subProcess>`;
  const sources = provider('openai', { 'data.events.behavior': 'INTERRUPT_TOOL_CALLS' });
  const key = await start('event', agent(sources, HUMAN + handler), {}, '<signal id="stop" name="stop"/>');
  await openTask(key);

  await broker.api('POST', 'signals/broadcast', { signalName: 'stop' });

  assert.equal((await completed(key)).agent.responseText, 'Stopped.');
  assert.match(toolTexts(requests[1])[0], /canceled/);
  assert.deepEqual(requests[1].messages.at(-1), { role: 'user', content: 'Please stop' });
});

test('should keep the results of other tools when an agent that is a tool completes', async () => {
  const requests = script([['ask_shop', { text: 'one' }], ['expert', {}]], [['ask_human', {}]], 'Advice', 'Done.');
  shop.answer = () => ({ body: { said: 'one' } });
  const expert = `
    <adHocSubProcess id="expert"><extensionElements>
      <zeebe:taskDefinition type="${SUB_PROCESS}"/>
      <zeebe:adHoc outputCollection="toolCallResults" outputElement="${COLLECTED}"/>
      <zeebe:ioMapping>${inputs(provider('openai'))}<zeebe:output source="=agent.responseText" target="toolCallResult"/></zeebe:ioMapping>
    </extensionElements>${HUMAN}</adHocSubProcess>`;
  const processInstanceKey = await start('nested', agent(provider('openai'), shopTool() + expert));
  const filter = { processInstanceKey, elementId: 'ask_shop', state: 'COMPLETED' };
  await until('the first tool', async () => (await broker.search('element-instances', filter)).length);

  await complete(await openTask(processInstanceKey));

  assert.equal((await completed(processInstanceKey)).agent.responseText, 'Done.');
  assert.deepEqual(toolTexts(requests[3]), ['{"said":"one"}', 'Advice']);
});

test('should throw a BPMN error at the limit of model calls', async () => {
  const requests = script([['ask_shop', { text: 'a' }]]);
  const headers = `<zeebe:taskHeaders><zeebe:header key="errorExpression"
    value="=if error.code = &quot;MAXIMUM_NUMBER_OF_MODEL_CALLS_REACHED&quot; then bpmnError(error.code) else null"/></zeebe:taskHeaders>`;
  const boundary = `<boundaryEvent id="caught" attachedToRef="agent"><errorEventDefinition/></boundaryEvent>
    <sequenceFlow id="to-end" sourceRef="caught" targetRef="end"/><endEvent id="end"/>`;

  const key = await start('limit', agent(provider('openai', { 'data.limits.maxModelCalls': '=1' }), shopTool(), headers) + boundary);

  assert.equal((await completed(key)).agent, undefined);
  assert.equal(requests.length, 1);
});

test('should run as a task in a loop with its tools', async () => {
  const requests = script([['ask_shop', { text: 'one' }], ['ask_shop', { text: 'two' }]], 'Both.');
  shop.answer = ({ json }) => ({ body: { said: json.signed.split(' ')[1] } });
  const sources = provider('azureOpenAi', {
    'provider.azureOpenAi.endpoint': model.url,
    'provider.azureOpenAi.model.deploymentName': 'ours',
    'data.context': '=agent.context',
    'data.tools.containerElementId': 'tools',
    'data.tools.toolCallResults': '=toolCallResults',
  });
  const content = `
    <startEvent id="start"/><sequenceFlow id="f1" sourceRef="start" targetRef="ask"/>
    <serviceTask id="ask"><extensionElements>
      <zeebe:taskDefinition type="io.camunda.agenticai:aiagent:1"/><zeebe:ioMapping>${inputs(sources)}</zeebe:ioMapping>
      <zeebe:taskHeaders><zeebe:header key="resultVariable" value="agent"/></zeebe:taskHeaders>
    </extensionElements></serviceTask>
    <sequenceFlow id="f2" sourceRef="ask" targetRef="choice"/><exclusiveGateway id="choice" default="f3"/>
    <sequenceFlow id="f3" sourceRef="choice" targetRef="end"/><endEvent id="end"/>
    <sequenceFlow id="f4" sourceRef="choice" targetRef="tools"><conditionExpression>=count(agent.toolCalls) > 0</conditionExpression></sequenceFlow>
    <adHocSubProcess id="tools">
      <extensionElements>
        <zeebe:adHoc activeElementsCollection="=[toolCall._meta.name]"/>
        <zeebe:ioMapping>${inputs({ toolCallResult: '=null' })}</zeebe:ioMapping>
      </extensionElements>
      <multiInstanceLoopCharacteristics><extensionElements>
        <zeebe:loopCharacteristics inputCollection="=agent.toolCalls" inputElement="toolCall"
            outputCollection="toolCallResults" outputElement="${COLLECTED}"/>
      </extensionElements></multiInstanceLoopCharacteristics>
      ${shopTool()}
    </adHocSubProcess>
    <sequenceFlow id="f5" sourceRef="tools" targetRef="ask"/>`;

  const { agent } = await completed(await start('task', content));

  assert.equal(agent.responseText, 'Both.');
  assert.deepEqual(toolTexts(requests[1]), ['{"said":"one"}', '{"said":"two"}']);
  const { url, headers } = model.requests.at(-1);
  assert.deepEqual([url, headers['api-key']], ['/openai/deployments/ours/chat/completions?api-version=2024-10-21', SECRETS.KEY]);
});

test('should lose no step and repeat no completed tool call after kill -9', async () => {
  const never = new Promise(() => {});
  const requests = script([['ask_shop', { text: 'one' }], ['ask_human', {}]], never, [['ask_shop', { text: 'two' }]], 'Done.');
  shop.answer = ({ json }) => ({ body: { said: json.signed.split(' ')[1] } });
  const processInstanceKey = await start('crash', agent(provider('openai'), shopTool() + HUMAN));
  const task = await openTask(processInstanceKey);
  const filter = { processInstanceKey, elementId: 'ask_shop', state: 'COMPLETED' };
  await until('the first tool', async () => (await broker.search('element-instances', filter)).length);

  // Once between the results of two tools, and once during a model call.
  await broker.restart();
  await complete(task, { toolCallResult: 'Yes' });
  await until('the second model call', () => requests.length === 2);
  await broker.restart();

  assert.equal((await completed(processInstanceKey)).agent.responseText, 'Done.');
  assert.deepEqual(requests[2], requests[1]);
  assert.deepEqual(toolTexts(requests[3]), ['{"said":"one"}', 'Yes', '{"said":"two"}']);
  assert.equal(shop.requests.length, 2);
});

test('should send only requests that the types of the official SDKs accept', async () => {
  assert.equal(new Set(model.requests.map(apiOf)).size, 2);
  await assertSdkTypes(model.requests);
});
