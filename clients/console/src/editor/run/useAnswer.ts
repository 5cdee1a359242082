// Asks the server about a draft, again whenever the draft or the question changes.
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { explain } from '../../api/client';
import type { Editing, TextFile } from '../editing';

/** While the user draws or types, only the last change is sent. */
const PAUSE_MS = 300;

export interface Answer<T> {
  /** Stays until the next answer arrives. */
  data?: T;
  problem?: string;
  /** Whether `data` or `problem` answers an earlier question. */
  isStale: boolean;
}

/** The draft and then the other files, as the same array while none of them changes. */
function useFiles({ draft, others }: Editing) {
  const kept = useRef<TextFile[]>([]);
  const files = [draft, ...others];
  const isKept = ({ name, text }: TextFile, at: number) =>
    name === kept.current[at]?.name && text === kept.current[at].text;
  if (files.length !== kept.current.length || !files.every(isKept)) kept.current = files;
  return kept.current;
}

/** `ask` is null while there is nothing to ask. The `inputs` are compared by identity. */
export function useAnswer<T>(
  editing: Editing,
  ask: ((signal: AbortSignal) => Promise<T>) | null,
  inputs: unknown[],
): Answer<T> {
  const files = useFiles(editing);
  const question = useMemo(() => ({}), [files, !ask, ...inputs]);
  const askedFiles = useRef<TextFile[] | null>(null);
  const [answer, setAnswer] = useState<{ question?: object; data?: T; problem?: string }>({});
  useEffect(() => {
    const pauseMs = askedFiles.current && askedFiles.current !== files ? PAUSE_MS : 0;
    askedFiles.current = ask && files;
    if (!ask) return setAnswer({});
    const end = new AbortController();
    async function send() {
      const outcome = await ask!(end.signal).then(
        (data) => ({ data }),
        (error: unknown) => ({ problem: explain(error) }),
      );
      if (!end.signal.aborted) setAnswer({ question, ...outcome });
    }
    const timer = setTimeout(send, pauseMs);
    return () => {
      clearTimeout(timer);
      end.abort();
    };
  }, [question]);
  return ask
    ? { data: answer.data, problem: answer.problem, isStale: answer.question !== question }
    : { isStale: false };
}
