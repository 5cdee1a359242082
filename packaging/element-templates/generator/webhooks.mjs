// The generic webhook and Slack's, on each kind of element.
import { bound, element, EXPRESSION, group, hidden, property, REQUIRED, REQUIRED_SECRET, SECRET, template, when } from './fields.mjs';
import { ICONS } from './icons.mjs';

const context = property('inbound.context', 'Context', {
  ...REQUIRED,
  description: 'The webhook is served at /inbound/CONTEXT',
  constraints: { pattern: { value: '^[a-zA-Z0-9]+([-_][a-zA-Z0-9]+)*$', message: 'Use letters and digits, with single - or _ between them' } },
});
const inboundType = (type) => hidden({ type: 'zeebe:property', name: 'inbound.type' }, type);
const previousSecret = (name) => property(name, 'Previous secret', { ...SECRET, description: 'Also accepted, for key rotation' });
const tolerance = property('inbound.hmacTolerance', 'Replay window', { placeholder: 'PT5M', description: 'For signatures with a timestamp' });

const AUTH = 'inbound.auth.type';
const PROVIDER = 'inbound.hmacProvider';

const generic = [
  group(
    'Webhook',
    inboundType('io.camunda:webhook:1'),
    context,
    property('inbound.method', 'Method', { choices: { any: 'Any', get: 'GET', post: 'POST', put: 'PUT', patch: 'PATCH', delete: 'DELETE' } }),
  ),
  group(
    'Authentication',
    property(AUTH, 'Type', {
      choices: { NONE: 'None', BASIC: 'Basic', APIKEY: 'API key', JWT: 'JWT' },
      description: 'Without authentication or a signature, anyone who can reach the gateway can call the webhook',
    }),
    when(AUTH, 'BASIC', property('inbound.auth.username', 'Username', REQUIRED), property('inbound.auth.password', 'Password', REQUIRED_SECRET)),
    when(
      AUTH,
      'APIKEY',
      property('inbound.auth.apiKey', 'API key', REQUIRED_SECRET),
      property('inbound.auth.apiKeyLocator', 'Key in the request', {
        ...EXPRESSION,
        description: 'By default, the second word of the authorization header',
      }),
    ),
    when(
      AUTH,
      'JWT',
      property('inbound.auth.jwt.jwkUrl', 'Key set URL', REQUIRED),
      property('inbound.auth.jwt.issuer', 'Issuer', { description: "The token's iss must equal this. If empty, any issuer is accepted" }),
      property('inbound.auth.jwt.audience', 'Audience', { description: "The token's aud must contain this. If empty, tokens for any application are accepted" }),
      property('inbound.auth.jwt.permissionsExpression', 'Permissions in the claims', EXPRESSION),
      property('inbound.auth.jwt.requiredPermissions', 'Required permissions', EXPRESSION),
    ),
  ),
  group(
    'Signature',
    property('inbound.shouldValidateHmac', 'Verify a signature', { choices: { disabled: 'No', enabled: 'Yes' } }),
    when(
      'inbound.shouldValidateHmac',
      'enabled',
      property(PROVIDER, 'Provider', {
        choices: { custom: 'Custom HMAC', slack: 'Slack', stripe: 'Stripe', standardWebhooks: 'Standard Webhooks', github: 'GitHub', twilio: 'Twilio' },
      }),
      property('inbound.hmacSecret', 'Secret', REQUIRED_SECRET),
      previousSecret('inbound.hmacPreviousSecret'),
      when(
        PROVIDER,
        'custom',
        property('inbound.hmacHeader', 'Signature header', REQUIRED),
        property('inbound.hmacAlgorithm', 'Algorithm', { choices: { sha_256: 'SHA-256', sha_512: 'SHA-512', sha_1: 'SHA-1' } }),
        property('inbound.hmacScopes', 'Signed parts', { feel: 'required', description: 'A list of "BODY" (default), "URL", "PARAMETERS", "TIMESTAMP"' }),
        property('inbound.hmacTimestampHeader', 'Timestamp header', { description: 'Required with "TIMESTAMP"' }),
      ),
      when(PROVIDER, ['custom', 'slack', 'stripe', 'standardWebhooks'], tolerance),
    ),
  ),
];

const slack = [
  group('Webhook', inboundType('io.camunda:slack-webhook:1'), context),
  group(
    'Signature',
    property('inbound.slackSigningSecret', 'Signing secret', REQUIRED_SECRET),
    previousSecret('inbound.slackPreviousSigningSecret'),
    tolerance,
  ),
];

const synchronous = (yes) => property('synchronousResponse', 'Respond', { choices: { false: 'Immediately', true: yes } });

const keys = [
  bound(
    'correlationKey',
    'Correlation key in the process',
    { type: 'bpmn:Message#zeebe:subscription#property', name: 'correlationKey' },
    { feel: 'required' },
  ),
  property('correlationKeyExpression', 'Correlation key in the request', { ...REQUIRED, feel: 'required' }),
];

const keysOfAStart = [
  property('correlationRequired', 'Correlation', { choices: { notRequired: 'None', required: 'By key, for an event subprocess' } }),
  when('correlationRequired', 'required', keys),
];

const message = (correlation) =>
  group(
    'Message',
    bound('messageName', 'Message name', { type: 'bpmn:Message#property', name: 'name' }, { generatedValue: { type: 'uuid' } }),
    ...correlation,
    synchronous('After correlating, without buffering'),
    when(
      'synchronousResponse',
      'false',
      property('messageIdExpression', 'Message ID', { feel: 'required', description: 'Discards duplicate requests while the message is buffered' }),
      property('messageTtl', 'Time to live', { description: 'How long the message is buffered, such as PT10M' }),
    ),
  );

const handling = [
  group(
    'Activation',
    property('activationCondition', 'Condition', { ...EXPRESSION, description: 'Can read request.body, request.headers and request.params' }),
    property('consumeUnmatchedEvents', 'If the condition is false', { choices: { true: 'Respond with 200', false: 'Respond with 422' } }),
  ),
  group(
    'Result',
    property('resultVariable', 'Result variable'),
    property('resultExpression', 'Result expression', { ...EXPRESSION, description: 'A context of variables, computed from request' }),
  ),
  group(
    'Response',
    property('inbound.responseExpression', 'Response', { ...EXPRESSION, description: 'A context with statusCode, headers and body' }),
    property('inbound.verificationExpression', 'Response to a challenge', {
      ...EXPRESSION,
      description: 'If this is not null, it is the response and nothing else happens',
    }),
  ),
];

const INTERMEDIATE = { from: ['IntermediateCatchEvent', 'IntermediateThrowEvent'], message: true };

const elements = [
  ['start', 'start event', element('StartEvent'), group('Instance', synchronous('When the instance has ended'))],
  ['message-start', 'message start event', element('StartEvent', { message: true }), message(keysOfAStart)],
  ['intermediate', 'intermediate event', element('IntermediateCatchEvent', INTERMEDIATE), message(keys)],
  ['boundary', 'boundary event', element('BoundaryEvent', { message: true }), message(keys)],
  ['receive', 'receive task', element('ReceiveTask', { from: ['Task'] }), message(keys)],
];

const onEachElement = (id, version, icon, name, description, groups) =>
  elements.map(([suffix, kind, target, effect]) =>
    template({ id: `${id}-${suffix}`, version, icon, name: `${name} (${kind})`, description, ...target }, ...groups, effect, ...handling),
  );

export default [
  ...onEachElement('webhook', 3, ICONS.webhook, 'Webhook', 'Receives an HTTP request', generic),
  ...onEachElement('slack-webhook', 2, ICONS.slack, 'Slack webhook', "Receives Slack's events and slash commands", slack),
];
