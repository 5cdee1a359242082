// Reads the conversations of AI agents from the variables of an instance. Anyone who can set a variable can imitate
// their format, so no member is trusted to have its type.
import { search } from '../../api/client';
import type { Variable } from '../../api/types';
import { isMasked, readMasks } from '../../app/masks';
import type { Model } from '../../diagram/model';
import { type DocumentReference, documentsIn, fetchDocument } from '../../form/files';
import { isObject } from '../../form/values';

const FORMAT = 'skep.agentContext';
const VERSION = 1;
const MOST_VARIABLES = 100;
/** A context is a variable, or a member of the agent's result or input. */
const MOST_DEPTH = 2;
/** The variables whose values a conversation repeats. */
const SOURCES = ['agentContext', 'agent', 'data', 'toolCall', 'toolCallResult', 'toolCallResults'];

export interface Conversation {
  id: string;
  elementId: string;
  modelCalls: number;
  inputTokens: number;
  outputTokens: number;
  /** False if a newer release wrote it. */
  isReadable: boolean;
  /** Holds the messages, if the variable does not. */
  document: DocumentReference | undefined;
  entries: Entry[];
}

/** A message, a tool call or a tool result. */
export interface Entry {
  kind: 'user' | 'event' | 'assistant' | 'call' | 'result';
  title: string;
  note: string;
  text: string;
  tokens?: { input: number; output: number };
}

const members = (value: unknown): Record<string, unknown> => (isObject(value) ? value : {});
const items = (value: unknown) => (Array.isArray(value) ? value.map(members) : []);
const text = (value: unknown) => (typeof value === 'string' ? value : '');
const number = (value: unknown) => (typeof value === 'number' ? value : 0);

export const hasAgent = (model: Model | null) =>
  [...(model?.nodes.values() ?? [])].some(({ details }) => details.job?.startsWith('io.camunda.agenticai:aiagent'));

/** The latest state of each conversation, and the masked variables because of which none is shown. */
export async function readConversations(processInstanceKey: string, signal: AbortSignal) {
  const masks = await readMasks(signal);
  const masked = SOURCES.filter((name) => isMasked(masks, name));
  if (masked.length) return { masked, conversations: [] };
  const { items: variables } = await search<Variable>('variables', {
    filter: { processInstanceKey, value: { $like: `*"${FORMAT}"*` } },
    sort: [{ field: 'variableKey', order: 'DESC' }],
    limit: MOST_VARIABLES,
    whole: true,
    signal,
  });
  const latest = new Map<string, Conversation>();
  for (const found of variables.reverse().flatMap(({ value }) => conversationsIn(JSON.parse(value), 0)))
    if (found.modelCalls >= (latest.get(found.id)?.modelCalls ?? 0)) latest.set(found.id, found);
  return { masked, conversations: [...latest.values()] };
}

function conversationsIn(value: unknown, depth: number): Conversation[] {
  const context = members(value);
  if (context.format !== FORMAT)
    return depth < MOST_DEPTH ? Object.values(context).flatMap((one) => conversationsIn(one, depth + 1)) : [];
  const metrics = members(context.metrics);
  const usage = members(metrics.tokenUsage);
  return [
    {
      id: text(context.conversationId),
      elementId: text(context.elementId),
      modelCalls: number(metrics.modelCalls),
      inputTokens: number(usage.inputTokenCount),
      outputTokens: number(usage.outputTokenCount),
      isReadable: context.version === VERSION,
      document: documentsIn(context.document)[0],
      entries: entriesIn(context),
    },
  ];
}

export const readEntries = async (document: DocumentReference, signal: AbortSignal) =>
  entriesIn(await (await fetchDocument(document, signal)).json());

function documentNames(holder: Record<string, unknown>) {
  const names = items(holder.documents).map((one) => text(members(one.metadata).fileName ?? one.name) || 'unnamed');
  return names.length ? `Documents: ${names.join(', ')}` : '';
}

function entriesIn(holder: unknown): Entry[] {
  return items(members(holder).messages).flatMap((message): Entry[] => {
    if (message.role === 'tool')
      return items(message.results).map((result) => ({
        kind: 'result',
        title: `Result of ${text(result.name)}`,
        note:
          result.status === 'REFUSED' ? 'Not run' : result.status === 'CANCELED' ? 'Canceled' : documentNames(result),
        text: text(result.text),
      }));
    if (message.role !== 'assistant') {
      const isEvent = message.role === 'event';
      const title = isEvent ? 'Event' : 'Prompt';
      return [{ kind: isEvent ? 'event' : 'user', title, note: documentNames(message), text: text(message.text) }];
    }
    const tokens = { input: number(message.inputTokens), output: number(message.outputTokens) };
    return [
      { kind: 'assistant', title: 'Model', note: text(message.model), text: text(message.text), tokens },
      ...items(message.toolCalls).map((call): Entry => ({
        kind: 'call',
        title: `Call of ${text(call.name)}`,
        note: '',
        text: text(call.arguments),
      })),
    ];
  });
}
