// Runs a real identity provider, and Camunda's client for Node with its tokens against a broker that trusts it.
// Usage: node sign-on.mjs ISSUER GRPC_ADDRESS REST_ADDRESS
import assert from 'node:assert/strict'
import { generateKeyPairSync, randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { fileURLToPath } from 'node:url'
import { Camunda8 } from '@camunda8/sdk'
import Provider from 'oidc-provider'

const [issuer, grpc, rest] = process.argv.slice(2)
const model = fileURLToPath(new URL('../../../examples/order.bpmn', import.meta.url))
const roles = { operator: ['operate'], watcher: ['look'], stranger: ['operate'] }

/** A provider with a key that none had before. */
function newProvider() {
  const key = generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ format: 'jwk' })
  return new Provider(issuer, {
    jwks: { keys: [{ ...key, kid: randomUUID() }] },
    ttl: { ClientCredentials: 600 },
    clients: Object.keys(roles).map((id) => ({
      client_id: id,
      client_secret: 'secret',
      token_endpoint_auth_method: 'client_secret_post',
      grant_types: ['client_credentials'],
      response_types: [],
      redirect_uris: [],
    })),
    extraTokenClaims: (_, token) => ({ roles: roles[token.clientId] }),
    features: {
      devInteractions: { enabled: false },
      clientCredentials: { enabled: true },
      resourceIndicators: {
        defaultResource: () => 'urn:skep',
        getResourceServerInfo: (_context, _resource, client) => ({
          scope: '',
          audience: client.clientId === 'stranger' ? 'another-api' : 'zeebe-api',
          accessTokenFormat: 'jwt',
        }),
      },
    },
  }).callback()
}

async function statusOfSearch(clientId) {
  const form = new URLSearchParams({ grant_type: 'client_credentials', client_id: clientId, client_secret: 'secret' })
  const { access_token: token } = await (await fetch(`${issuer}/token`, { method: 'POST', body: form })).json()
  assert.ok(token)
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' }
  return (await fetch(`${rest}/v2/process-instances/search`, { method: 'POST', headers, body: '{}' })).status
}

const client = (clientId) =>
  new Camunda8({
    ZEEBE_GRPC_ADDRESS: `grpc://${grpc}`,
    CAMUNDA_AUTH_STRATEGY: 'OAUTH',
    CAMUNDA_OAUTH_URL: `${issuer}/token`,
    ZEEBE_CLIENT_ID: clientId,
    ZEEBE_CLIENT_SECRET: 'secret',
    CAMUNDA_TOKEN_DISK_CACHE_DISABLE: true,
    zeebeGrpcSettings: { ZEEBE_CLIENT_LOG_LEVEL: 'NONE', ZEEBE_GRPC_CLIENT_RETRY: false },
  }).getZeebeGrpcApiClient()

let provider = newProvider()
const server = createServer((request, response) => provider(request, response))
await once(server.listen(new URL(issuer).port, '127.0.0.1'), 'listening')

const deployed = await client('operator').deployResource({ processFilename: model })
assert.equal(deployed.deployments[0].process.bpmnProcessId, 'order')
await assert.rejects(client('watcher').deployResource({ processFilename: model }), /PERMISSION_DENIED/)
assert.equal(await statusOfSearch('watcher'), 200)
console.log('ok  roles of tokens, over gRPC and REST')

assert.equal(await statusOfSearch('stranger'), 401)
console.log('ok  a token for another audience is refused')

provider = newProvider()
assert.equal(await statusOfSearch('watcher'), 200)
console.log('ok  keys rotate')
// The clients keep their connections.
process.exit(0)
