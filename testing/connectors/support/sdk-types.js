// Checks requests to language models against the types of the providers' official SDKs.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { HOME } from './broker.js';

const TYPES = {
  messages: 'Anthropic.MessageCreateParamsNonStreaming',
  completions: 'OpenAI.ChatCompletionCreateParamsNonStreaming',
  responses: 'OpenAI.Responses.ResponseCreateParamsNonStreaming',
  converse: "Omit<ConverseRequest, 'modelId'>",
};

/** The API of a request: `messages`, `completions`, `responses` or `converse`. */
export const apiOf = ({ url }) => url.split('?')[0].split('/').at(-1);

/** AWS's SDK takes bytes where its JSON has Base64. */
const literalOf = (request) => (apiOf(request) === 'converse' ? request.text.replace(/"bytes":"[^"]*"/g, '"bytes":new Uint8Array()') : request.text);

/** Fails unless each request of a mock has the type that the SDK of its API takes. */
export async function assertSdkTypes(requests) {
  const source = [
    "import type Anthropic from '@anthropic-ai/sdk';",
    "import type { ConverseRequest } from '@aws-sdk/client-bedrock-runtime';",
    "import type OpenAI from 'openai';",
    ...requests.map((request, at) => `export const request${at}: ${TYPES[apiOf(request)]} = ${literalOf(request)};`),
    ...Object.entries(TYPES).map(([api, type]) => `// @ts-expect-error proves that the type was found\nexport const ${api}: ${type} = { unknown: 1 };`),
  ];
  const home = join(HOME, 'testing/connectors');
  const folder = await mkdtemp(join(home, 'requests-'));
  try {
    await writeFile(join(folder, 'requests.ts'), source.join('\n'));
    const options = ['--noEmit', '--strict', '--skipLibCheck', '--module', 'nodenext', 'requests.ts'];
    const { status, stdout, stderr } = spawnSync(join(home, 'node_modules/.bin/tsc'), options, { cwd: folder, encoding: 'utf8' });
    assert.equal(status, 0, stdout + stderr);
  } finally {
    await rm(folder, { recursive: true });
  }
}
