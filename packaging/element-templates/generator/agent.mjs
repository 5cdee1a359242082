// The AI agent connector, as an ad-hoc sub-process and as a task.
import { bound, DOCUMENTS, element, EXPRESSION, flag, group, hidden, input, REQUIRED, REQUIRED_SECRET, SECRET, SERVICE_TASK, template, when } from './fields.mjs';
import { job, result } from './jobs.mjs';

/** The fields of one provider, each given as the arguments of `input`. */
const provider = (type, ...fields) =>
  when(
    'provider.type',
    type,
    [
      ...fields,
      ['model.parameters.temperature', 'Temperature'],
      ['model.parameters.topP', 'Top P'],
      ['timeouts.timeout', 'Timeout', { placeholder: 'PT3M' }],
    ].map(([name, ...rest]) => input(`provider.${type}.${name}`, ...rest)),
  );

const API_KEY = ['authentication.apiKey', 'API key', REQUIRED_SECRET];
const MODEL = ['model.model', 'Model', REQUIRED];
const maxTokens = (name) => [`model.parameters.${name}`, 'Maximum tokens in a response'];

const model = group(
  'Model',
  input('provider.type', 'Provider', {
    choices: { openai: 'OpenAI', anthropic: 'Anthropic', azureOpenAi: 'Azure OpenAI', openaiCompatible: 'OpenAI-compatible server' },
  }),
  provider(
    'openai',
    API_KEY,
    ['authentication.organizationId', 'Organization ID'],
    ['authentication.projectId', 'Project ID'],
    MODEL,
    maxTokens('maxCompletionTokens'),
  ),
  provider('anthropic', ['endpoint', 'Endpoint'], API_KEY, MODEL, maxTokens('maxTokens'), ['model.parameters.topK', 'Top K']),
  provider('azureOpenAi', ['endpoint', 'Endpoint', REQUIRED], API_KEY, ['model.deploymentName', 'Deployment', REQUIRED], maxTokens('maxTokens')),
  provider(
    'openaiCompatible',
    ['endpoint', 'Endpoint', { ...REQUIRED, placeholder: 'http://127.0.0.1:11434/v1' }],
    ['authentication.apiKey', 'API key', SECRET],
    ['headers', 'Headers', EXPRESSION],
    ['queryParameters', 'Query parameters', EXPRESSION],
    MODEL,
    maxTokens('maxCompletionTokens'),
    ['model.parameters.customParameters', 'Other parameters', EXPRESSION],
  ),
);

const prompt = group(
  'Prompt',
  input('data.systemPrompt.prompt', 'System prompt', { type: 'Text' }),
  input('data.userPrompt.prompt', 'User prompt', { type: 'Text', description: 'Required without documents. It is stored, and must not contain a secret' }),
  input('data.userPrompt.documents', 'Documents', DOCUMENTS),
);

const memory = (context) =>
  group(
    'Memory and limits',
    context,
    input('data.memory.storage.type', 'Keep the conversation in', { choices: { 'in-process': 'A variable', 'camunda-document': 'Documents' } }),
    when('data.memory.storage.type', 'camunda-document', input('data.memory.storage.timeToLive', 'Time to live', { description: 'Such as P30D' })),
    input('data.memory.contextWindowSize', 'Messages sent to the model', { placeholder: '20' }),
    input('data.limits.maxModelCalls', 'Maximum model calls', { placeholder: '10' }),
  );

const FORMAT = 'data.response.format.type';

const response = [
  input(FORMAT, 'Format', { choices: { text: 'Text', json: 'JSON' } }),
  when(FORMAT, 'text', flag('data.response.format.parseJson', 'Also parse the text as JSON')),
  when(FORMAT, 'json', input('data.response.format.schema', 'JSON schema', EXPRESSION), input('data.response.format.schemaName', 'Schema name')),
  flag('data.response.includeAssistantMessage', 'Include the message with its metadata'),
].flat();

const adHoc = (property, value) => hidden({ type: 'zeebe:adHoc', property }, value);

export default [
  template(
    {
      id: 'ai-agent-subprocess',
      name: 'AI agent (sub-process)',
      description: 'Lets a language model use the activities inside as tools',
      ...element('AdHocSubProcess', { from: ['SubProcess'] }),
    },
    model,
    prompt,
    group(
      'Tools',
      adHoc('outputCollection', 'toolCallResults'),
      adHoc('outputElement', '={id: toolCall._meta.id, name: toolCall._meta.name, content: toolCallResult}'),
      input('data.events.behavior', 'After an event subprocess', {
        choices: { WAIT_FOR_TOOL_CALL_RESULTS: 'Wait for running tools', INTERRUPT_TOOL_CALLS: 'Cancel running tools' },
      }),
    ),
    memory(input('agentContext', 'Conversation to continue', { feel: 'required', description: 'Such as agent.context' })),
    group(
      'Response',
      response,
      flag('data.response.includeAgentContext', 'Include the conversation'),
      bound('resultVariable', 'Result variable', { type: 'zeebe:output', source: '=agent' }, { value: 'agent' }),
    ),
    job('io.camunda.agenticai:aiagent-job-worker:1'),
  ),
  template(
    { id: 'ai-agent-task', name: 'AI agent (task)', description: 'Calls a language model once', ...SERVICE_TASK },
    model,
    prompt,
    group(
      'Tools',
      input('data.tools.containerElementId', 'ID of the ad-hoc sub-process with the tools'),
      input('data.tools.toolCallResults', 'Results of the tools', { feel: 'required', description: 'Such as toolCallResults' }),
    ),
    memory(input('data.context', 'Conversation to continue', { value: '=agent.context' })),
    group('Response', response),
    result('agent'),
    job('io.camunda.agenticai:aiagent:1'),
  ),
];
