// Input mappings in the shapes that element templates use. Where Camunda's REST connector 8.8.7 has the feature, it gets
// the variables of the same job, and must send the same requests.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { generateKeyPairSync, verify } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { after, before, test } from 'node:test';
import { HOME, startBroker } from './support/broker.js';
import { startMock } from './support/mock.js';
import { taskModel } from './support/models.js';
import { until } from './support/until.js';

const REST = 'io.camunda:http-json:1';
const CONTENT = '{"items":[{"id":7}]}';
const BASE64 = btoa(CONTENT);
const KEY = 's3cret-0123456789';
const { publicKey, privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });

let mock, broker, camunda, camundaLines, file;

before(async () => {
  mock = await startMock(({ url }) => ({ body: url === '/file.json' ? CONTENT : { token: 'ghs_1', data: { n: 3 } } }));
  broker = await startBroker({
    settings: (url) => ({
      'skep.connectors.http.allowedHosts': mock.host,
      'skep.connectors.github.url': mock.url,
      'skep.connectors.publicUrl': url,
      'skep.connectors.graphql.enabled': true,
    }),
    secrets: { KEY, PEM: privateKey.export({ type: 'pkcs1', format: 'pem' }) },
  });
  const upload = new FormData();
  upload.append('file', new Blob([CONTENT], { type: 'application/json' }), 'items.json');
  file = await broker.api('POST', 'documents', upload);

  const folder = join(HOME, '.ci/connectors-sources');
  const java = execFileSync(join(HOME, 'bin/find-java'), { encoding: 'utf8' }).trim();
  const classPath = readFileSync(join(folder, 'target/class-path'), 'utf8');
  const command = ['-XX:TieredStopAtLevel=1', '-cp', classPath, join(folder, 'CamundaRest.java'), CONTENT];
  camunda = spawn(java, command, { env: { ...process.env, SECRET_KEY: KEY }, stdio: ['pipe', 'pipe', 'inherit'] });
  camundaLines = createInterface(camunda.stdout)[Symbol.asyncIterator]();
});

after(async () => {
  camunda?.kill();
  await broker?.stop();
  await mock?.stop();
});

const call = (name, ...params) => `{"camunda.function.type": "${name}", params: [${params.join(', ')}]}`;

/** Takes the recorded requests, without what differs between HTTP clients. */
const takeRequests = () =>
  mock.requests.splice(0).map(({ method, url, headers, json, text }) => ({
    line: `${method} ${url}`,
    authorization: headers.authorization,
    body: json ?? text,
  }));

async function start(type, inputs, headers) {
  await broker.deploy({ 'call.bpmn': taskModel('call', type, { method: 'POST', url: `${mock.url}/api`, ...inputs }, headers) });
  const remote = { 'camunda.document.type': 'external', url: `${mock.url}/file.json` };
  return broker.createInstance('call', { file, remote, note: '{{secrets.KEY}}' });
}

async function sentBySkep(inputs) {
  const { state, incident } = await broker.outcome(await start(REST, inputs));
  assert.equal(state, 'COMPLETED', incident?.errorMessage);
  return takeRequests();
}

async function sentByCamunda(inputs) {
  await start('compared', inputs);
  const fetchVariable = ['method', 'url', 'authentication', 'headers', 'queryParameters', 'body'];
  const request = { type: 'compared', timeout: 3_600_000, maxJobsToActivate: 1, fetchVariable };
  const job = await until('a job', async () => (await broker.api('POST', 'jobs/activation', request)).jobs[0]);
  camunda.stdin.write(`${JSON.stringify(job.variables)}\n`);
  assert.equal((await camundaLines.next()).value, 'done');
  return takeRequests();
}

const COMPARED = {
  'a token that a sibling mapping reads': {
    inputs: {
      'authentication.kind': 'pat',
      'authentication.pat': '{{secrets.KEY}}',
      'authentication.type': 'bearer',
      'authentication.token': `=if kind = "pat" then pat else ${call('createGithubAppInstallationToken', 'key', 'app', 'id')}`,
    },
    authorization: `Bearer ${KEY}`,
  },
  'the marker for an empty password': {
    inputs: {
      'authentication.type': 'basic',
      'authentication.username': '{{secrets.KEY}}',
      'authentication.password': 'SPEC_PASSWORD_EMPTY_PATTERN',
    },
    authorization: `Basic ${btoa(`${KEY}:`)}`,
  },
  'a file upload behind a choice of operations': {
    inputs: { operation: 'upload', body: `=if operation = "upload" then {content: ${call('base64', 'file')}} else null` },
    body: { content: BASE64 },
  },
  'attachments in a loop': {
    inputs: { files: '=[file]', body: `={mail: {parts: for f in files return {name: f.metadata.fileName, bytes: ${call('base64', 'f')}}}}` },
    body: { mail: { parts: [{ name: 'items.json', bytes: BASE64 }] } },
  },
  'the text and the JSON of a document': {
    inputs: { body: `={text: ${call('getText', 'file')}, all: ${call('getJson', 'file')}, id: ${call('getJson', 'file', '"items[1].id"')}}` },
    body: { text: CONTENT, all: JSON.parse(CONTENT), id: 7 },
  },
  'a function as the token': {
    inputs: { 'authentication.type': 'bearer', 'authentication.token': `=${call('base64', '"{{secrets.KEY}}"')}` },
    authorization: `Bearer ${btoa(KEY)}`,
  },
  'an external document in JSON': { inputs: { body: '={content: remote}' }, body: { content: BASE64 } },
};

for (const [name, { inputs, authorization, body = '' }] of Object.entries(COMPARED)) {
  test(`sends the same requests as Camunda's connector for ${name}`, async () => {
    const sent = await sentBySkep(inputs);

    assert.deepEqual(sent.at(-1), { line: 'POST /api', authorization, body });
    assert.deepEqual(sent, await sentByCamunda(inputs));
  });
}

test('does not replace a secret reference that a sibling has from instance data', async () => {
  const inputs = { 'body.key': '{{secrets.KEY}}', 'body.text': '=note', 'body.copy': '=text' };

  const [sent] = await sentBySkep(inputs);

  assert.deepEqual(sent.body, { key: KEY, text: '{{secrets.KEY}}', copy: '{{secrets.KEY}}' });
});

test('authenticates as a GitHub App whose key a sibling mapping holds', async () => {
  const [tokenRequest, sent] = await sentBySkep({
    'authentication.type': 'bearer',
    'authentication.key': '{{secrets.PEM}}',
    'authentication.token': `=if pat != null then pat else ${call('createGithubAppInstallationToken', 'key', '"12"', '"34"')}`,
  });

  const [header, claims, signature] = tokenRequest.authorization.slice('Bearer '.length).split('.');
  assert.equal(tokenRequest.line, 'POST /app/installations/34/access_tokens');
  assert.ok(verify('sha256', Buffer.from(`${header}.${claims}`), publicKey, Buffer.from(signature, 'base64url')));
  assert.equal(JSON.parse(Buffer.from(claims, 'base64url')).iss, '12');
  assert.equal(sent.authorization, 'Bearer ghs_1');
});

test('creates a link from which the document can be downloaded', async () => {
  const [sent] = await sentBySkep({ body: `={link: ${call('createLink', 'file', '"PT1H"')}}` });

  assert.equal(await (await fetch(sent.body.link)).text(), CONTENT);
});

test('sends a GraphQL query, and maps its data', async () => {
  const inputs = { 'graphql.method': 'post', 'graphql.url': mock.url, 'graphql.query': '{ n }', 'graphql.variables': '={id: 1}' };

  const key = await start('io.camunda:connector-graphql:1', inputs, { resultExpression: '={n: response.body.data.n}' });

  assert.equal((await broker.outcome(key)).variables.n, 3);
  assert.deepEqual(takeRequests()[0].body, { query: '{ n }', variables: { id: 1 } });
});
