// Brokers whose only way out is tinyproxy, to servers with a private certificate authority.
import assert from 'node:assert/strict';
import { execFile, execFileSync } from 'node:child_process';
import { lookup } from 'node:dns/promises';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { promisify } from 'node:util';
import { HOME, startBroker } from './support/broker.js';
import { taskModel } from './support/models.js';
import { provider, receiver, s3, sts, token } from './support/outside-services.js';
import { BLOCKED, PROXY, startOutside } from './support/outside.js';
import { until } from './support/until.js';

const ADDRESS = `${PROXY.host}:${PROXY.port}`;
const ISSUER = 'https://id.corp.test';
const CREDENTIALS = { 'skep.outgoing.proxy.user': PROXY.user, 'skep.outgoing.proxy.password': PROXY.password };
const THROUGH_PROXY = { 'skep.outgoing.proxy.url': `http://${ADDRESS}`, ...CREDENTIALS };
const TRACES = { 'skep.tracing.enabled': true, 'skep.tracing.endpoint': 'https://traces.corp.test' };
const ENV = { AWS_EC2_METADATA_DISABLED: 'true', OTEL_BSP_SCHEDULE_DELAY: '100' };

const signIn = (issuer) => ({
  'camunda.security.authentication.method': 'oidc',
  'camunda.security.authentication.oidc.issuer-uri': issuer,
  'camunda.security.authentication.oidc.audiences': 'skep',
  'camunda.security.authentication.oidc.client-id': 'skep',
  'camunda.security.authentication.oidc.client-secret': 'of-the-client',
  'camunda.security.authentication.oidc.username-claim': 'sub',
  'camunda.security.initialization.default-roles.admin.users': 'ann',
});

const bucket = (name, endpoint) => ({
  'zeebe.broker.data.backup.store': 'S3',
  'zeebe.broker.data.backup.s3.endpoint': endpoint,
  'zeebe.broker.data.backup.s3.bucketName': name,
  'zeebe.broker.data.backup.s3.forcePathStyleAccess': true,
});

const KEYS = { ...ENV, AWS_ACCESS_KEY_ID: 'name', AWS_SECRET_ACCESS_KEY: 'key' };

let outside;

before(async () => {
  outside = await startOutside({
    id: provider,
    localhost: provider,
    s3,
    sts,
    traces: receiver,
    shop: () => ({ body: { left: 3 } }),
  });
  await assert.rejects(lookup('shop.corp.test'), 'only the proxy may resolve the names');
});

after(() => outside?.stop());

const requestsTo = (origin) => outside.requests.filter(({ url }) => url.origin === origin);

/** Runs a REST connector, and returns the outcome of its instance. */
async function call(broker, url) {
  const inputs = { method: 'POST', url: '=address', body: '={item: 7}' };
  await broker.deploy({
    'call.bpmn': taskModel('call', 'io.camunda:http-json:1', inputs, { resultVariable: 'result' }),
  });
  return broker.outcome(await broker.createInstance('call', { address: url }));
}

async function backUp(broker) {
  const url = `${broker.monitoringUrl}/actuator/backups`;
  const headers = { ...broker.headers, 'content-type': 'application/json' };
  const response = await fetch(url, { method: 'POST', headers, body: '{"backupId": 1}' });
  assert.equal(response.status, 202, await response.text());
  await until('a completed backup', async () => {
    const backup = await (await fetch(`${url}/1`, { headers })).json();
    assert.notEqual(backup.state, 'FAILED', JSON.stringify(backup));
    return backup.state === 'COMPLETED';
  });
}

/** Waits for a line of the broker's log. */
const logged = (broker, pattern) =>
  until(`${pattern} in the log`, () => pattern.test(broker.log), 60_000).catch((error) =>
    assert.fail(`${error.message}:\n${broker.log}`),
  );

describe('with the keys', () => {
  let broker;

  before(async () => {
    writeFileSync(join(outside.folder, 'identity'), 'of-the-pod');
    broker = await startBroker({
      settings: {
        ...THROUGH_PROXY,
        ...signIn(ISSUER),
        ...bucket('keys', 'https://s3.corp.test'),
        ...TRACES,
        'skep.outgoing.caFile': outside.caFile,
        'skep.outgoing.proxy.noProxy': 'near.corp.test',
        'skep.connectors.http.allowedHosts': `shop.corp.test,near.corp.test,${BLOCKED},*`,
      },
      headers: { authorization: `Bearer ${token(ISSUER)}` },
      env: {
        ...ENV,
        // Nothing listens there, and the keys take precedence.
        HTTPS_PROXY: 'http://127.0.0.1:1',
        AWS_REGION: 'eu-central-1',
        AWS_ROLE_ARN: 'arn:aws:iam::123456789012:role/backups',
        AWS_WEB_IDENTITY_TOKEN_FILE: join(outside.folder, 'identity'),
        AWS_ENDPOINT_URL_STS: 'https://sts.corp.test',
      },
    });
  });

  after(() => broker?.stop());

  test('checks a token with the keys of the identity provider', async () => {
    assert.equal((await broker.api('GET', 'authentication/me')).username, 'ann');
  });

  test('signs a browser in', async () => {
    const cookies = (response) => ({
      cookie: response.headers
        .getSetCookie()
        .map((line) => line.split(';')[0])
        .join('; '),
    });
    const start = await fetch(`${broker.url}/login`, { redirect: 'manual' });
    const query = new URL(start.headers.get('location')).searchParams;
    const answer = new URLSearchParams({ state: query.get('state'), code: query.get('nonce') });
    const arrival = await fetch(`${broker.url}/sso-callback?${answer}`, {
      redirect: 'manual',
      headers: cookies(start),
    });
    const me = await fetch(`${broker.url}/v2/authentication/me`, { headers: cookies(arrival) });
    assert.equal((await me.json()).username, 'ann');
  });

  test('calls a partner and sends the trace', async () => {
    for (const scheme of ['https', 'http']) {
      const { variables, incident } = await call(broker, `${scheme}://shop.corp.test/stock`);
      assert.deepEqual(variables.result?.body, { left: 3 }, incident?.errorMessage);
    }
    await until('spans', () =>
      requestsTo('https://traces.corp.test').some(({ bytes }) => bytes.includes('shop.corp.test')),
    );
  });

  test('backs up with the credentials of a role', async () => {
    await backUp(broker);
    assert.ok(
      requestsTo('https://s3.corp.test').some(
        ({ method, headers }) => method === 'PUT' && headers.authorization.includes('OFROLE'),
      ),
    );
  });

  test("reports the proxy's refusal as the proxy's", async () => {
    const { incident } = await call(broker, `https://${BLOCKED}/`);
    assert.match(incident.errorMessage, /the proxy refused with status 403/);
  });

  test('calls an exception directly', async () => {
    const { incident } = await call(broker, 'https://near.corp.test/');
    assert.match(incident.errorMessage, /its name has no address/);
  });

  test('lets no wildcard allow a name that only the proxy resolves', async () => {
    const { incident } = await call(broker, 'http://sts.corp.test/');
    assert.match(incident.errorMessage, /skep\.outgoing\.proxy\.checksAddresses/);
    assert.deepEqual(requestsTo('http://sts.corp.test'), []);
  });

  test('gives the CLI its token', async () => {
    const env = {
      ...process.env,
      SKEP_OUTGOING_PROXY_URL: `http://${PROXY.user}:${PROXY.password}@${ADDRESS}`,
      SKEP_OUTGOING_CAFILE: outside.caFile,
      CAMUNDA_CLIENT_ID: 'cli',
      CAMUNDA_CLIENT_SECRET: 'of-the-cli',
      CAMUNDA_OAUTH_URL: `${ISSUER}/token`,
    };
    const { stdout } = await promisify(execFile)(join(HOME, 'bin/skep'), ['instance', 'list', '--address', broker.url], {
      env,
    });
    assert.match(stdout, /\bcall\b/);
  });

  test('logs the routes, and shows the password to the proxy alone', async () => {
    assert.match(broker.log, new RegExp(`https: through http://${ADDRESS} with credentials`));
    const configuration = await (
      await fetch(`${broker.monitoringUrl}/actuator/configprops`, { headers: broker.headers })
    ).text();
    assert.match(configuration, /near\.corp\.test/);
    assert.ok(!(broker.log + configuration).includes(PROXY.password));
    assert.deepEqual(
      outside.requests.filter(({ headers }) => headers['proxy-authorization']),
      [],
    );
  });
});

test('a cluster with the usual variables keeps its own traffic from the proxy', async (t) => {
  // Loopback addresses would be direct anyway.
  const host = '10.0.0.1';
  execFileSync('ip', ['address', 'add', `${host}/32`, 'dev', 'lo']);
  const first = 26502 + 10 * Number(process.env.PORT_OFFSET ?? 380);
  const url = `http://${PROXY.user}:${PROXY.password}@${ADDRESS}`;
  const start = async (nodeId) => {
    const broker = await startBroker({
      settings: {
        ...bucket('variables', 'http://s3.corp.test'),
        ...TRACES,
        'skep.tracing.protocol': 'grpc',
        'skep.outgoing.proxy.fromEnvironment': true,
        'skep.outgoing.proxy.checksAddresses': true,
        'skep.outgoing.caFile': outside.caFile,
        'skep.connectors.http.allowedHosts': '*.corp.test',
        'zeebe.broker.network.commandApi.host': host,
        'zeebe.broker.network.internalApi.host': host,
        'zeebe.broker.cluster.nodeId': nodeId,
        'zeebe.broker.cluster.clusterSize': 2,
        'zeebe.broker.cluster.replicationFactor': 2,
        'zeebe.broker.cluster.initialContactPoints': `${host}:${first},${host}:${first + 10}`,
      },
      env: { ...KEYS, http_proxy: url, HTTPS_PROXY: url },
    });
    t.after(() => broker.stop());
    return broker;
  };
  const [broker] = await Promise.all([start(0), start(1)]);

  const { variables, incident } = await call(broker, 'https://shop.corp.test/stock');
  await backUp(broker);

  assert.deepEqual(variables.result?.body, { left: 3 }, incident?.errorMessage);
  await until('spans by gRPC', () =>
    requestsTo('https://traces.corp.test').some(({ url }) => url.pathname.endsWith('/Export')),
  );
  assert.match(outside.proxyLog, /PUT http:\/\/s3\.corp\.test/);
  assert.ok(!outside.proxyLog.includes(host));
});

for (const [name, host, settings, expected] of [
  [
    'an unknown authority',
    'id.corp.test',
    { ...THROUGH_PROXY, 'skep.tracing.protocol': 'grpc' },
    'skep\\.outgoing\\.caFile',
  ],
  ['missing credentials', 'id.corp.test', { 'skep.outgoing.proxy.url': ADDRESS }, '[Pp]roxy.*407'],
  ['a refused host', BLOCKED, { ...THROUGH_PROXY, 'skep.tracing.protocol': 'grpc' }, '[Pp]roxy.*403'],
]) {
  test(`each call explains ${name}`, async (t) => {
    // No request gets as far as a server, so one host stands for all.
    const url = `https://${host}`;
    const broker = await startBroker({
      settings: {
        ...settings,
        ...signIn(url),
        ...bucket('failing', url),
        // By default, a broker without data waits until it can read the store.
        'skep.broker.restore.mode': 'EMPTY',
        ...TRACES,
        'skep.tracing.endpoint': url,
        // Loopback is called directly, so that the test can use the API.
        'camunda.security.authentication.oidc.jwk-set-uri': 'http://localhost/keys',
        'camunda.security.authentication.oidc.additional-jwk-set-uris': `${url}/keys`,
        'skep.connectors.http.allowedHosts': host,
      },
      headers: { authorization: `Bearer ${token(url)}` },
      env: KEYS,
    });
    t.after(() => broker.stop());

    const { incident } = await call(broker, url);
    await fetch(`${broker.url}/login`, { redirect: 'manual' });
    await fetch(`${broker.url}/v2/authentication/me`, {
      headers: { authorization: `Bearer ${token(url, {}, 'other')}` },
    });

    assert.match(incident.errorMessage, new RegExp(expected));
    for (const caller of [
      'a response from the identity provider',
      'keys of the identity provider',
      's3://failing',
      'spans',
    ])
      await logged(broker, new RegExp(`${caller}.*${expected}`));
  });
}
