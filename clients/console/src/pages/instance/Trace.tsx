// The OpenTelemetry trace of an instance, with a link to it if the gateway knows where traces are shown.
import { get, unlessMissing } from '../../api/client';
import type { Trace as InstanceTrace } from '../../api/types';
import { useLive } from '../../app/live';
import { KeyText } from '../../ui/Copy';

export function Trace({ instanceKey, traceId }: { instanceKey: string; traceId: string }) {
  const { data } = useLive(
    (signal) => unlessMissing(get<InstanceTrace>(`process-instances/${instanceKey}/trace`, signal), null),
    [instanceKey],
    { concerns: () => false, quiet: true },
  );
  return (
    <>
      <KeyText value={traceId} what="Trace ID" />{' '}
      {data?.url && (
        <a href={data.url} target="_blank" rel="noreferrer">
          Open trace
        </a>
      )}
    </>
  );
}
