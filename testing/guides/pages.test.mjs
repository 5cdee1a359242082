// The commands and model fragments of the guides work as printed.
import assert from 'node:assert/strict';
import { createHmac } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { createServer as createSocketServer } from 'node:net';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { processModel } from '../connectors/support/models.js';
import {
  api,
  blocks,
  commandsIn,
  deploy,
  follow,
  guide,
  HOME,
  newFolder,
  patternOf,
  read,
  resultOf,
  run,
  search,
  serve,
  startInstance,
} from './support.mjs';

const extended = (tag, xml) => `<${tag} id="element"><extensionElements>${xml}</extensionElements></${tag}>`;
const after = (id, element) =>
  processModel(id, `<startEvent id="start"/><sequenceFlow id="f" sourceRef="start" targetRef="element"/>${element}`);
const properties = (xml) => `<zeebe:properties>${xml}</zeebe:properties>`;
const activate = async (type) =>
  (await api('jobs/activation', { type, timeout: 60_000, maxJobsToActivate: 1, requestTimeout: 60_000 })).jobs[0];
const withoutSpace = (text) => text.replace(/\s+/g, '');

async function deployTask(id, tag, xml, variables) {
  await deploy({ [`${id}.bpmn`]: after(id, extended(tag, xml)) });
  return startInstance(id, variables);
}

async function listen(t, server, port) {
  await once(server.listen(port, '127.0.0.1'), 'listening');
  t.after(() => server.close());
}

/** Responds with each JSON in turn, repeats the last, and returns the list of the requests' bodies. */
async function mock(t, port, ...answers) {
  const bodies = [];
  const server = createServer(async (request, response) => {
    const answer = answers[bodies.length] ?? answers.at(-1);
    bodies.push(String(Buffer.concat(await request.toArray())));
    response.setHeader('content-type', 'application/json').end(JSON.stringify(answer));
  });
  await listen(t, server, port);
  return bodies;
}

/** Accepts any login and any mail, and returns the list of received lines. */
async function mockSmtp(t, port) {
  const lines = [];
  const server = createSocketServer((socket) => {
    const replies = { EHLO: '250-mock\r\n250 AUTH PLAIN', AUTH: '235 ok', DATA: '354 continue', QUIT: '221 bye' };
    let isData = false;
    socket.on('error', () => {}).write('220 mock\r\n');
    createInterface(socket).on('line', (line) => {
      lines.push(line);
      if (isData && line !== '.') return;
      isData = line === 'DATA';
      socket.write(`${replies[line.slice(0, 4)] ?? '250 ok'}\r\n`);
    });
  });
  await listen(t, server, port);
  return lines;
}

test('should call the shop with the REST connector', async (t) => {
  const page = guide('connectors');
  const [servers, start] = blocks(page, 'sh');
  await serve(t, servers);

  assert.match(await run(start, HOME), patternOf(blocks(page, 'text')[0]));
  assert.ok(withoutSpace(read(HOME, 'examples/connector/stock.bpmn')).includes(withoutSpace(blocks(page, 'xml')[0])));
});

test('should get the reply of the AI agent after its tool call', async (t) => {
  const page = guide('ai-agent');
  const call = { id: 'call-1', type: 'function', function: { name: 'find_order', arguments: '{"orderId": "7"}' } };
  const choice = (message, finish_reason) => ({
    choices: [{ index: 0, message: { role: 'assistant', ...message }, finish_reason }],
  });
  const prompts = await mock(
    t,
    11434,
    choice({ tool_calls: [call] }, 'tool_calls'),
    choice({ content: 'Order 7 was lost in transit.' }, 'stop'),
  );
  await serve(t, blocks(page, 'sh')[0]);

  await follow(blocks(page, 'console')[0], HOME);

  const [first, second] = prompts.map((prompt) => JSON.parse(prompt));
  const tool = first.tools.find((one) => one.function.name === 'find_order').function;
  assert.match(JSON.stringify(first.messages), /You answer the customers.*Where is order 7/);
  assert.equal(tool.description, 'Returns the status and the total of an order.');
  assert.deepEqual(tool.parameters.properties, { orderId: { type: 'string', description: 'The number of the order' } });
  assert.deepEqual(JSON.parse(second.messages.at(-1).content), { id: '7', status: 'lost in transit', total: 42 });
  for (const xml of blocks(page, 'xml'))
    assert.ok(withoutSpace(read(HOME, 'examples/agent/support.bpmn')).includes(withoutSpace(xml)), xml);
});

test('should run the examples of webhooks, email and Slack', async (t) => {
  const broker = await serve(
    t,
    `SECRET_STRIPE_WEBHOOK=whsec_key SECRET_SLACK_SIGNING_SECRET=key SECRET_SLACK=token SECRET_SMTP=password skep broker \\
      --skep.connectors.{,slack.,email.}enabled=true --camunda.connector.secret-provider.environment.enabled=true \\
      --skep.connectors.http.allowedHosts=127.0.0.1:8001,127.0.0.1:2525 --skep.connectors.slack.url=http://127.0.0.1:8001`,
  );
  const [orders, stripe, slack] = blocks(guide('webhooks'), 'xml');
  const [email, slackMessage] = blocks(guide('email-and-slack'), 'xml');
  const deployWebhook = (id, xml) => deploy({ [`${id}.bpmn`]: processModel(id, extended('startEvent', xml)) });
  const now = () => Math.floor(Date.now() / 1000);
  const sign = (key, text) => createHmac('sha256', key).update(text).digest('hex');
  // A gateway learns of a webhook shortly after its deployment.
  const call = (context, body, headers) =>
    broker.until(`the webhook ${context}`, async () => {
      const request = { method: 'POST', body, headers: { 'content-type': 'application/json', ...headers } };
      const response = await fetch(`http://127.0.0.1:8080/inbound/${context}`, request);
      return response.status !== 404 && response;
    });

  await t.test('a webhook', async () => {
    await deployWebhook('orders', orders);
    await call('orders', '{}');
    const output = await run(commandsIn(blocks(guide('webhooks'), 'console')[0]));
    assert.deepEqual(await resultOf(/"processInstanceKey":(\d+)/.exec(output)[1], broker), { amount: 12 });
  });

  await t.test('a signature', async () => {
    await deployWebhook('paid', orders.replace('"orders"', '"paid"').replace('</zeebe:properties>', `${stripe}$&`));
    const [body, time] = ['{"id": "evt_1", "amount": 12}', now()];
    assert.equal((await call('paid', body)).status, 401);
    assert.equal(
      (await call('paid', body, { 'stripe-signature': `t=${time},v1=${sign('whsec_key', `${time}.${body}`)}` })).status,
      200,
    );
  });

  await t.test('an event from Slack', async () => {
    await deployWebhook('mention', properties(slack));
    const [body, time] = ['{"type": "event_callback", "event": {"type": "app_mention", "text": "Hello"}}', now()];
    const headers = {
      'x-slack-request-timestamp': time,
      'x-slack-signature': `v0=${sign('key', `v0:${time}:${body}`)}`,
    };
    assert.equal((await call('slack-events', body, headers)).status, 200);
    const [{ processInstanceKey }] = await search('process-instances', { processDefinitionId: 'mention' });
    assert.deepEqual(await resultOf(processInstanceKey, broker), { text: 'Hello' });
  });

  await t.test('a message to Slack', async (t) => {
    const bodies = await mock(t, 8001, { ok: true, ts: '1.2', channel: 'C1', message: {} });
    await resultOf(await deployTask('slack', 'serviceTask', slackMessage), broker);
    assert.match(bodies.at(-1), /A.new.order/);
  });

  await t.test('an email, to a local server without TLS', async (t) => {
    const lines = await mockSmtp(t, 2525);
    const local = `127.0.0.1" /><zeebe:input target="data.smtpConfig.smtpPort" source="=2525" />
      <zeebe:input target="data.smtpConfig.smtpCryptographicProtocol" source="NONE`;
    const customer = { email: 'ada@example.com' };
    await resultOf(
      await deployTask('email', 'serviceTask', email.replace('smtp.example.com', local), { customer }),
      broker,
    );
    for (const line of ['RCPT TO:<ada@example.com>', 'Subject: Your invoice', 'Thank you.'])
      assert.ok(lines.includes(line), lines.join('\n'));
  });
});

test('should run the examples that need no connector', async (t) => {
  const folder = newFolder();
  await serve(t, blocks(guide('secrets'), 'sh')[0], folder);
  const session = (page) => run(commandsIn(blocks(guide(page), 'console')[0]), folder);

  await t.test('a secret', async () => {
    const input = blocks(guide('secrets'), 'xml')[0];
    await deployTask(
      'secret',
      'serviceTask',
      `<zeebe:taskDefinition type="secret"/><zeebe:ioMapping>${input}</zeebe:ioMapping>`,
    );
    assert.deepEqual((await activate('secret')).variables, { authorization: 'Bearer s3cret' });
  });

  await t.test('a document', async () => {
    const { contentHash } = JSON.parse(await session('documents'));
    assert.ok(guide('documents').includes(contentHash));
  });

  await t.test('a summary', async () => {
    const xml = `<zeebe:userTask/>${properties(blocks(guide('tasks'), 'xml')[0])}`;
    await deployTask('invoice', 'userTask', xml, { supplier: 'Acme', amount: 12 });
    assert.match(await run('skep task list'), /Acme, 12 EUR/);
  });

  await t.test('retry policies', async () => {
    assert.match(await session('retries'), /Set the retry policy of pay-out/);
    const processInstanceKey = await deployTask(
      'retry',
      'serviceTask',
      `<zeebe:taskDefinition type="retry"/>${blocks(guide('retries'), 'xml')[0]}`,
    );
    await api(`jobs/${(await activate('retry')).jobKey}/failure`, {
      retries: 2,
      errorMessage: 'NoSuchAccountException: 7',
    });
    assert.equal((await search('incidents', { processInstanceKey })).length, 1);
  });

  await t.test('job limits', async () => {
    assert.match(await session('job-limits'), /pay-out .* 5 at once, 100 in 1s/);
    assert.match(
      await run(`${blocks(guide('job-limits'), 'sh').join('')}skep worker list-limits`),
      /report .*order\.customerId/,
    );
  });

  await t.test('timers', async () => {
    const timer = (definition) => `<timerEventDefinition>${definition}</timerEventDefinition>`;
    const reminder = `<intermediateCatchEvent id="element">${timer('<timeDuration>P1D</timeDuration>')}</intermediateCatchEvent>`;
    await deploy({
      'order.bpmn': after('order', reminder).replaceAll('"element"', '"reminder"'),
      'report.bpmn': processModel(
        'nightly-report',
        `<startEvent id="start">${timer('<timeCycle>R/P1D</timeCycle>')}</startEvent>`,
      ),
    });
    const newTimer = async () =>
      (await search('timers', { processInstanceKey: await startInstance('order') }))[0].timerKey;
    const [reschedule, pause] = blocks(guide('timers'), 'sh');

    const fire = commandsIn(blocks(guide('timers'), 'console')[0]).replace(/\d{16}/, await newTimer());
    assert.match(await run(fire), /Fired the timer/);
    await newTimer();
    // A change by filter asks for confirmation, and the test has no terminal.
    await run(reschedule.replace('KEY', await newTimer()).replace('--process', '--yes $&') + pause);
  });
});
