// The official MCP client discovers the identity provider, registers, signs a user in and calls tools.
import assert from 'node:assert/strict';
import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { after, before, test } from 'node:test';
import { Client, StreamableHTTPClientTransport, UnauthorizedError } from '@modelcontextprotocol/client';
import Provider from 'oidc-provider';
import { startBroker } from './support/broker.js';

const CALLBACK = 'http://127.0.0.1/callback';

let broker;
let server;
let issuer;

before(async () => {
  server = createServer();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  issuer = `http://127.0.0.1:${server.address().port}`;
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  const provider = new Provider(issuer, {
    jwks: { keys: [privateKey.export({ format: 'jwk' })] },
    features: {
      registration: { enabled: true },
      resourceIndicators: { getResourceServerInfo: (_, audience) => ({ audience, scope: '', accessTokenFormat: 'jwt' }) },
    },
  });
  server.on('request', provider.callback());
  broker = await startBroker({
    settings: (url) => ({
      'camunda.mcp.enabled': true,
      'camunda.security.authentication.method': 'oidc',
      'camunda.security.authentication.oidc.issuer-uri': issuer,
      'camunda.security.authentication.oidc.audiences': `${url}/mcp/cluster,${url}/mcp/processes`,
      'camunda.security.authentication.oidc.username-claim': 'sub',
      'camunda.security.initialization.default-roles.admin.users': 'ada',
    }),
  });
});

after(async () => {
  await broker?.stop();
  server.close();
  server.closeAllConnections();
});

/** What an application stores for the SDK. It knows nothing about the identity provider. */
function newAuthProvider() {
  const saved = {};
  return {
    saved,
    redirectUrl: CALLBACK,
    clientMetadata: { redirect_uris: [CALLBACK], token_endpoint_auth_method: 'none', scope: 'openid' },
    clientInformation: () => saved.client,
    saveClientInformation: (client) => void (saved.client = client),
    tokens: () => saved.tokens,
    saveTokens: (tokens) => void (saved.tokens = tokens),
    codeVerifier: () => saved.verifier,
    saveCodeVerifier: (verifier) => void (saved.verifier = verifier),
    discoveryState: () => saved.discovery,
    saveDiscoveryState: (discovery) => void (saved.discovery = discovery),
    redirectToAuthorization: (url) => void (saved.signInUrl = url),
  };
}

/** Submits the provider's sign-in and consent forms like a browser, and returns the callback's parameters. */
async function signIn(start, login) {
  const cookies = new Map();
  let url = start;
  let body;
  for (let step = 0; step < 20; step++) {
    if (url.href.startsWith(CALLBACK)) return url.searchParams;
    assert.equal(url.origin, issuer);
    const headers = { cookie: [...cookies.values()].join('; ') };
    const response = await fetch(url, { method: body ? 'POST' : 'GET', body, headers, redirect: 'manual' });
    for (const cookie of response.headers.getSetCookie()) cookies.set(cookie.split('=')[0], cookie.split(';')[0]);
    const page = await response.text();
    assert.ok(response.status < 400, page);
    const location = response.headers.get('location');
    body = location ? undefined : new URLSearchParams({ prompt: /name="prompt" value="(\w+)"/.exec(page)[1], login, password: 'any' });
    if (location) url = new URL(location, url);
  }
  assert.fail('The provider did not redirect to the callback');
}

async function connect(path, mode) {
  const authProvider = newAuthProvider();
  const newTransport = () => new StreamableHTTPClientTransport(new URL(broker.url + path), { authProvider });
  const newClient = () => new Client({ name: 'test', version: '1' }, { versionNegotiation: { mode } });
  const first = newTransport();
  await assert.rejects(newClient().connect(first), UnauthorizedError);
  await first.finishAuth(await signIn(authProvider.saved.signInUrl, 'ada'));
  const client = newClient();
  await client.connect(newTransport());
  return client;
}

for (const [path, mode, version] of [
  ['/mcp/cluster', 'legacy', '2025-11-25'],
  ['/mcp/cluster', 'auto', '2026-07-28'],
  ['/mcp/cluster', { pin: '2026-07-28' }, '2026-07-28'],
  ['/mcp/processes', { pin: '2026-07-28' }, '2026-07-28'],
]) {
  test(`signs in to ${path} and calls a tool, with the negotiation ${JSON.stringify(mode)}`, async (t) => {
    const client = await connect(path, mode);
    t.after(() => client.close());

    const { tools } = await client.listTools();
    const found = await client.callTool({ name: 'searchIncidents', arguments: {} });
    const missing = await client.callTool({ name: 'getProcessInstance', arguments: { processInstanceKey: '2251799813699999' } });

    assert.equal(client.getNegotiatedProtocolVersion(), version);
    assert.equal(client.getServerVersion().name, 'Skep');
    assert.ok(tools.some(({ name }) => name === 'searchIncidents'));
    assert.deepEqual(JSON.parse(found.content[0].text).items, []);
    assert.deepEqual([missing.isError, JSON.parse(missing.content[0].text).status], [true, 404]);
  });
}

test('uses the public address behind a proxy, and points only MCP clients to the metadata', async () => {
  const headers = { 'x-forwarded-proto': 'https', 'x-forwarded-host': 'skep.example.com', 'x-forwarded-prefix': '/prod' };
  const page = '/.well-known/oauth-protected-resource/mcp/cluster';
  const challenge = async (path) => (await fetch(broker.url + path, { method: 'POST', headers })).headers.get('www-authenticate');

  const metadata = await (await fetch(broker.url + page, { headers })).json();

  assert.deepEqual([metadata.resource, metadata.authorization_servers], ['https://skep.example.com/prod/mcp/cluster', [issuer]]);
  assert.equal(await challenge('/mcp/cluster'), `Bearer resource_metadata="https://skep.example.com/prod${page}"`);
  assert.equal(await challenge('/v2/incidents/search'), 'Bearer');
});
