// A language model that signs its thinking, in Anthropic's Messages API, OpenAI's Responses API and Bedrock's Converse API.
// Like Claude, it rejects thinking unless the system prompt, the tools and all earlier messages are unchanged.
import { createHash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { apiOf } from './sdk-types.js';

const APIS = {
  messages: {
    history: (body) => body.messages,
    thought: (signature) => ({ type: 'thinking', thinking: '', signature }),
    signatureOf: (block) => block.signature,
    text: (text) => ({ type: 'text', text }),
    call: (id, name, input) => ({ type: 'tool_use', id, name, input }),
    body: (content, isLast) => ({ content, stop_reason: isLast ? 'end_turn' : 'tool_use' }),
  },
  responses: {
    history: (body) => body.input,
    thought: (signature) => ({ type: 'reasoning', id: 'rs', summary: [], encrypted_content: signature }),
    signatureOf: (item) => item.encrypted_content,
    text: (text) => ({ type: 'message', id: 'msg', role: 'assistant', status: 'completed', content: [{ type: 'output_text', text, annotations: [] }] }),
    call: (id, name, input) => ({ type: 'function_call', id: `fc_${id}`, call_id: id, name, arguments: JSON.stringify(input) }),
    body: (output) => ({ status: 'completed', error: null, incomplete_details: null, output }),
  },
  converse: {
    history: (body) => body.messages.map((message) => ({ ...message, content: message.content.filter((block) => !block.cachePoint) })),
    thought: (signature) => ({ reasoningContent: { reasoningText: { text: '', signature } } }),
    signatureOf: (block) => block.reasoningContent?.reasoningText.signature,
    text: (text) => ({ text }),
    call: (toolUseId, name, input) => ({ toolUse: { toolUseId, name, input } }),
    body: (content, isLast) => ({ output: { message: { role: 'assistant', content } }, stopReason: isLast ? 'end_turn' : 'tool_use' }),
  },
};

const sign = ({ system, tools, toolConfig }, before) => createHash('sha256').update(JSON.stringify([system, tools, toolConfig, before])).digest('hex');

/**
 * Returns a function for `mock.answer`. It sets `verified` on each request: how many earlier responses came back with their thinking.
 *
 * @param decide gives the response to a request: a final text, or `[tool, arguments]`; may return a promise
 */
export function thinkingModel(decide) {
  const issued = new Map();
  return async (request) => {
    const api = APIS[apiOf(request)];
    const history = api.history(request.json);
    request.verified = 0;
    for (let at = 0; at < history.length; at++) {
      // The Responses API has the blocks of a response as items of the history.
      const isFlat = api === APIS.responses;
      if (!(isFlat ? [history[at]] : history[at].content).some(api.signatureOf)) continue;
      const expected = issued.get(sign(request.json, history.slice(0, at))) ?? [];
      if (!isDeepStrictEqual(isFlat ? history.slice(at, at + expected.length || at + 1) : history[at].content, expected))
        return { status: 400, body: { error: { message: `The thinking in message ${at} is changed, or follows a changed history` } } };
      request.verified++;
      if (isFlat) at += expected.length - 1;
    }
    const decision = await decide(request);
    const signature = sign(request.json, history);
    const isLast = typeof decision === 'string';
    const blocks = isLast
      ? [api.thought(signature), api.text(decision)]
      : [api.thought(signature), api.text('Let me see.'), api.call(`call_${signature.slice(0, 12)}`, ...decision), api.thought(`${signature}2`)];
    issued.set(signature, blocks);
    return { body: api.body(blocks, isLast) };
  };
}
