// The conversations of an instance's AI agents. All content is shown as plain text.
import './conversations.css';
import { explain } from '../../api/client';
import { useLive } from '../../app/live';
import { nameIn } from '../../diagram/model';
import type { DocumentReference } from '../../form/files';
import { Loading } from '../../ui/Empty';
import { count, counted } from '../../ui/format';
import { type Conversation, type Entry, readConversations, readEntries } from './conversations';
import { concernsInstance, type Standing } from './standing';

const tokens = (input: number, output: number) => `${count(input)} input and ${count(output)} output tokens`;

export function AgentConversations({ standing }: { standing: Standing }) {
  const key = standing.instance.processInstanceKey;
  const { data } = useLive((signal) => readConversations(key, signal), [key], { concerns: concernsInstance(key) });
  if (!data || (!data.masked.length && !data.conversations.length)) return null;
  return (
    <section class="card" aria-label="AI agent conversations">
      <div class="card-head">
        <h2>AI agent</h2>
      </div>
      {data.masked.length > 0 && (
        <p class="quiet">Conversations are hidden, because they contain masked variables: {data.masked.join(', ')}.</p>
      )}
      {data.conversations.map((conversation) => (
        <details key={conversation.id} class="conversation" open={data.conversations.length === 1}>
          <summary>
            <strong>{nameIn(standing.model, conversation.elementId)}</strong>{' '}
            <span class="quiet">
              {counted(conversation.modelCalls, 'model call')},{' '}
              {tokens(conversation.inputTokens, conversation.outputTokens)}
            </span>
          </summary>
          <Content conversation={conversation} />
        </details>
      ))}
    </section>
  );
}

function Content({ conversation: { isReadable, document, entries } }: { conversation: Conversation }) {
  if (!isReadable) return <p class="quiet">A newer release of Skep wrote this conversation.</p>;
  return document ? <StoredEntries document={document} /> : <Entries entries={entries} />;
}

function StoredEntries({ document }: { document: DocumentReference }) {
  const { data, error } = useLive((signal) => readEntries(document, signal), [document.documentId], {
    concerns: () => false,
    keep: true,
    quiet: true,
  });
  if (error) return <p class="quiet">The document with this conversation cannot be read. {explain(error)}</p>;
  return data ? <Entries entries={data} /> : <Loading />;
}

const Entries = ({ entries }: { entries: Entry[] }) => (
  <ol class="conversation-entries">
    {entries.map((entry, at) => (
      <li key={at} class={`conversation-${entry.kind}`}>
        <div>
          <strong>{entry.title}</strong>{' '}
          <span class="quiet">
            {[entry.note, entry.tokens && tokens(entry.tokens.input, entry.tokens.output)].filter(Boolean).join(', ')}
          </span>
        </div>
        {entry.text && <div class="user-text">{entry.text}</div>}
      </li>
    ))}
  </ol>
);
