// The files of deployed decisions.
import { useEffect, useState } from 'preact/hooks';
import { call, explain, unlessMissing } from '../../api/client';
import { type Model, readModel } from './model';

/** Null if it is no longer kept. */
export const fetchXml = (definitionKey: string, signal?: AbortSignal) =>
  unlessMissing(call<string>('GET', `decision-definitions/${definitionKey}/xml`, { text: true, signal }), null);

/** Undefined while it is read, null if it is no longer kept, and a text if it cannot be read. */
export function useModel(definitionKey: string | undefined) {
  const [got, setGot] = useState<{ key: string; model: Model | string | null }>();
  useEffect(() => {
    if (!definitionKey) return;
    const end = new AbortController();
    void fetchXml(definitionKey, end.signal)
      .then((xml) => (xml === null ? null : readModel(xml)))
      .catch(explain)
      .then((model) => end.signal.aborted || setGot({ key: definitionKey, model }));
    return () => end.abort();
  }, [definitionKey]);
  return got && got.key === definitionKey ? got.model : undefined;
}
