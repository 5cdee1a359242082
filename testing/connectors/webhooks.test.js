// Webhook signatures, made by the providers' own libraries.
import assert from 'node:assert/strict';
import { createHmac, generateKeyPairSync, sign as signWithKey } from 'node:crypto';
import { after, before, test } from 'node:test';
import { sign as signForGitHub } from '@octokit/webhooks-methods';
import bolt from '@slack/bolt';
import { Webhook } from 'standardwebhooks';
import Stripe from 'stripe';
import twilio from 'twilio';
import { startBroker } from './support/broker.js';
import { startMock } from './support/mock.js';
import { inboundModel } from './support/models.js';
import { until } from './support/until.js';

const secretOf = (text) => `whsec_${Buffer.from(text).toString('base64')}`;
const [NEW, OLD, WRONG] = ['the current signing key', 'the previous signing key', 'a key of another app'].map(secretOf);
const BODY = '{"name": "Zoë"}';
const JSON_TYPE = { 'content-type': 'application/json' };
const FORM_TYPE = { 'content-type': 'application/x-www-form-urlencoded' };
const now = () => Math.floor(Date.now() / 1000);

let broker;
let keyServer;
let count = 0;

before(async () => {
  keyServer = await startMock();
  broker = await startBroker({
    settings: { 'skep.connectors.slack.enabled': true, 'skep.connectors.http.allowedHosts': keyServer.host },
    secrets: { NEW, OLD, PLAIN: 'not Base64!' },
  });
});
after(() => Promise.all([broker?.stop(), keyServer?.stop()]));

/** Deploys a process with a webhook, and returns the webhook's URL. */
async function deploy(properties) {
  const id = `hook${++count}`;
  const all = { 'inbound.type': 'io.camunda:webhook:1', 'inbound.context': id, ...properties };
  await broker.deploy({ [`${id}.bpmn`]: inboundModel(id, all) });
  return `${broker.url}/inbound/${id}`;
}

const named = (provider) => ({
  'inbound.shouldValidateHmac': 'enabled',
  'inbound.hmacProvider': provider,
  'inbound.hmacSecret': '{{secrets.NEW}}',
  'inbound.hmacPreviousSecret': '{{secrets.OLD}}',
});
const post = (url, body, headers) => fetch(url, { method: 'POST', body, headers: { ...JSON_TYPE, ...headers } });
const statusOf = async (...request) => (await post(...request)).status;

async function variablesOf(response) {
  const text = await response.text();
  assert.equal(response.status, 200, text);
  return (await broker.outcome(/"processInstanceKey":(\d+)/.exec(text)[1])).variables;
}

/** Slack publishes only a verifier, so this signs the body, and has that verifier confirm the signature. */
function signForSlack(secret, body, seconds = now()) {
  const signature = `v0=${createHmac('sha256', secret).update(`v0:${seconds}:${body}`).digest('hex')}`;
  const headers = { 'x-slack-signature': signature, 'x-slack-request-timestamp': seconds };
  bolt.verifySlackRequest({ signingSecret: secret, body, headers, nowMilliseconds: seconds * 1000 });
  return headers;
}

const SIGNERS = {
  slack: signForSlack,
  stripe: (secret, payload, timestamp = now()) => ({
    'stripe-signature': Stripe.webhooks.generateTestHeaderString({ payload, secret, timestamp }),
  }),
  standardWebhooks: (secret, body, seconds = now()) => ({
    'webhook-id': 'msg_1',
    'webhook-timestamp': seconds,
    'webhook-signature': new Webhook(secret).sign('msg_1', new Date(seconds * 1000), body),
  }),
  github: async (secret, body) => ({ 'x-hub-signature-256': await signForGitHub(secret, body) }),
};

for (const [provider, sign] of Object.entries(SIGNERS)) {
  test(`${provider}: accepts the current and the previous key, and rejects anything else`, async () => {
    const url = await deploy(named(provider));

    assert.equal(await statusOf(url, BODY, await sign(NEW, BODY)), 200);
    assert.equal(await statusOf(url, BODY, await sign(OLD, BODY)), 200);
    assert.equal(await statusOf(url, BODY, await sign(WRONG, BODY)), 401);
    assert.equal(await statusOf(url, `${BODY} `, await sign(NEW, BODY)), 401);
    assert.equal(await statusOf(url, BODY), 401);
    if (provider !== 'github') assert.equal(await statusOf(url, BODY, sign(NEW, BODY, now() - 3600)), 401);
  });
}

test('finds its signature among several, as senders write them during a rotation', async () => {
  const seconds = now();
  const [stripe, otherStripe] = [NEW, WRONG].map((key) => SIGNERS.stripe(key, BODY, seconds)['stripe-signature']);
  const [standard, other] = [NEW, WRONG].map((key) => SIGNERS.standardWebhooks(key, BODY, seconds));
  const stripeHeaders = { 'stripe-signature': `${otherStripe},${stripe.split(',')[1]}` };
  const standardHeaders = { ...standard, 'webhook-signature': `${other['webhook-signature']} ${standard['webhook-signature']}` };

  assert.equal(await statusOf(await deploy(named('stripe')), BODY, stripeHeaders), 200);
  assert.equal(await statusOf(await deploy(named('standardWebhooks')), BODY, standardHeaders), 200);
});

test('reports a Standard Webhooks secret that is not Base64', async () => {
  const url = await deploy({ ...named('standardWebhooks'), 'inbound.hmacSecret': '{{secrets.PLAIN}}' });

  const { items } = await broker.api('GET', 'webhooks');

  assert.match(JSON.stringify(items.find(({ context }) => url.endsWith(`/${context}`))), /to be Base64/);
  assert.equal(await statusOf(url, BODY), 500);
});

const TWILIO_TEMPLATE = {
  'inbound.shouldValidateHmac': 'enabled',
  'inbound.hmacSecret': '{{secrets.NEW}}',
  'inbound.hmacHeader': 'x-twilio-signature',
  'inbound.hmacAlgorithm': 'sha_1',
  'inbound.hmacScopes': '=["url","body","parameters"]',
};

for (const [name, properties] of Object.entries({ 'by name': named('twilio'), 'with HMAC properties': TWILIO_TEMPLATE })) {
  test(`twilio ${name}: verifies the query, repeated fields and the hash of JSON`, async () => {
    const url = await deploy(properties);
    const signed = (query, fields, algorithm) => ({
      'x-twilio-signature': twilio.getExpectedTwilioSignature(NEW, url + query, fields, algorithm),
    });
    const form = (query, body, headers) => statusOf(url + query, body, { ...FORM_TYPE, ...headers });
    const hash = `?bodySHA256=${twilio.getExpectedBodyHash(BODY)}`;
    const sha256 = { 'x-twilio-webhooks-signature-settings': 'key=k1,algorithm=HMAC_SHA256' };

    assert.equal(await form('?order=7', 'To=%2B1&Body=Zo%C3%AB', signed('?order=7', { To: '+1', Body: 'Zoë' })), 200);
    assert.equal(await form('?order=8', 'Body=hi', signed('', { Body: 'hi' })), 401);
    assert.equal(await form('', 'To=b&To=a', signed('', { To: ['b', 'a'] })), 200);
    assert.equal(await form('', 'Body=hi', { ...sha256, ...signed('', { Body: 'hi' }, 'HMAC_SHA256') }), 200);
    assert.equal(await statusOf(url + hash, BODY, signed(hash, {})), 200);
    assert.equal(await statusOf(url + hash, '{}', signed(hash, {})), 401);
    assert.equal((await fetch(`${url}?Body=a%20b`, { headers: signed('?Body=a%20b', {}) })).status, 200);
  });
}

const SLACK = { 'inbound.type': 'io.camunda:slack-webhook:1', 'inbound.slackSigningSecret': '{{secrets.NEW}}' };

test('the Slack webhook answers a signed challenge, by default or with an expression over body', async () => {
  const body = '{"type":"url_verification","challenge":"c1"}';
  const plain = await deploy(SLACK);
  const own = await deploy({ ...SLACK, 'inbound.verificationExpression': '={body: body.challenge, statusCode: 200}' });

  assert.deepEqual(await (await post(plain, body, signForSlack(NEW, body))).json(), { challenge: 'c1' });
  assert.equal(await (await post(own, body, signForSlack(NEW, body))).text(), 'c1');
  assert.equal(await statusOf(plain, body, signForSlack(WRONG, body)), 401);
});

test('the Slack webhook starts an instance for a slash command, and shows the user nothing', async () => {
  const body = 'command=%2Forder&text=two+teas';
  const url = await deploy({ ...SLACK, resultExpression: '={text: request.body.text}' });

  const response = await post(url, body, { ...FORM_TYPE, ...signForSlack(NEW, body) });

  assert.deepEqual([response.status, await response.text()], [200, '']);
  const filter = { processDefinitionId: url.split('/').at(-1) };
  const instance = await until('the instance', async () => (await broker.search('process-instances', filter))[0]);
  assert.deepEqual((await broker.outcome(instance.processInstanceKey)).variables, { text: 'two teas' });
});

test('keeps the digits of a long integer, and all values of a repeated field', async () => {
  const url = await deploy({ resultVariable: 'result', resultExpression: '={all: allValues.body.t}' });

  const json = await variablesOf(await post(url, '{"id": 123456789012345678901234567890}'));
  const form = await variablesOf(await post(url, 't=1&t=2', FORM_TYPE));

  assert.deepEqual(json.result.request.body, { id: '123456789012345678901234567890' });
  assert.deepEqual([form.all, form.result.request.body], [['1', '2'], { t: '1' }]);
  assert.deepEqual(Object.keys(form.result).sort(), ['connectorData', 'documents', 'request']);
});

test('keeps a bearer token out of the variables', async () => {
  const { publicKey, privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  keyServer.answer = () => ({ body: { keys: [publicKey.export({ format: 'jwk' })] } });
  const content = [{ alg: 'RS256' }, { sub: 'ada', exp: Math.floor(Date.now() / 1000) + 600 }].map((part) => Buffer.from(JSON.stringify(part)).toString('base64url')).join('.');
  const token = `${content}.${signWithKey('sha256', Buffer.from(content), privateKey).toString('base64url')}`;
  const url = await deploy({ 'inbound.auth.type': 'JWT', 'inbound.auth.jwt.jwkUrl': keyServer.url, resultVariable: 'result' });

  const { result } = await variablesOf(await post(url, '{}', { authorization: `Bearer ${token}` }));

  assert.equal(result.request.headers.authorization, 'Bearer ***');
});
