// The details of one message: which instances received it, or why none did.
import { explain, get } from '../../api/client';
import type { MessageDiagnosis } from '../../api/types';
import { to } from '../../app/address';
import { useLive } from '../../app/live';
import { Empty, Loading } from '../../ui/Empty';
import { Exact } from '../../ui/Exact';
import { PageHead } from '../../ui/Page';
import { Time } from '../../ui/Time';
import { MessageState } from './MessageState';
import { Receivers } from './Receivers';
import { describeTimeToLive } from './timeToLive';
import './messages.css';

export function MessageDetails({ messageKey }: { messageKey: string }) {
  const { data, error } = useLive(
    (signal) => get<MessageDiagnosis>(`messages/${encodeURIComponent(messageKey)}/diagnosis`, signal),
    [messageKey],
    { poll: true, everyMs: 10_000, concerns: () => false, quiet: true },
  );
  const message = data?.message;
  return (
    <>
      <PageHead
        title={
          <>
            {message?.name ?? 'Message'} {message && <MessageState message={message} />}
          </>
        }
        crumbs={<a href={to('messages')}>Messages</a>}
      >
        {message && (
          <dl class="facts">
            {Object.entries({
              'Correlation key': <Exact text={message.correlationKey} />,
              ...(message.businessId ? { 'Business ID': <Exact text={message.businessId} /> } : {}),
              ID: message.messageId ?? '–',
              Published: <Time iso={message.publishDate} />,
              'Time to live': describeTimeToLive(message),
              [message.endDate ? 'Was buffered until' : 'Buffered until']: <Time iso={message.deadline} />,
              Tenant: message.tenantId,
              Key: message.messageKey,
            }).map(([name, value]) => (
              <div key={name}>
                <dt>{name}</dt>
                <dd>{value}</dd>
              </div>
            ))}
          </dl>
        )}
      </PageHead>
      {!data && (error ? <Empty title="This message cannot be shown">{explain(error)}</Empty> : <Loading />)}
      {data && (data.message.state === 'CORRELATED' ? <Correlations {...data} /> : <Miss {...data} />)}
    </>
  );
}

const Correlations = ({ message, correlations }: MessageDiagnosis) => (
  <>
    <h2>Correlated to</h2>
    {correlations.length ? (
      <Receivers
        label="Correlated to"
        rows={correlations.map((one) => ({ ...one, time: one.correlationTime }))}
        timeHead="Correlated"
      />
    ) : (
      <p class="quiet user-text">
        {message.processDefinitionIds.join(', ')}. The instance is no longer in the history, or the message is still
        being delivered.
      </p>
    )}
  </>
);

const Miss = ({ message, nearest }: MessageDiagnosis) => (
  <>
    <section class="card message-miss">
      <h2>{message.state === 'KEPT' ? 'Why it has not been correlated yet' : 'Why it was not correlated'}</h2>
      <ul>
        {nearest?.differences.map(({ kind, text }) => (
          <li key={kind} class="user-text">
            {text}
          </li>
        )) ?? <li>No subscription or start event has a similar name or this correlation key.</li>}
      </ul>
    </section>
    {nearest && (
      <>
        <h2>Closest {nearest.processInstanceKey ? 'subscription' : 'start event'}</h2>
        <Receivers label="Closest match" rows={[nearest]} />
      </>
    )}
  </>
);
