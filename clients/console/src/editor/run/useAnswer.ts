// Asks the server about a draft: at once after a click, and after a pause while the user draws.
import { useEffect, useRef } from 'preact/hooks';
import { explain } from '../../api/client';
import type { Editing, TextFile } from '../editing';
import { useDelayed } from '../useDelayed';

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
  const previous = useRef(files);
  const delayMs = previous.current === files ? 0 : undefined;
  useEffect(() => void (previous.current = files), [files]);
  const { data, error, isStale } = useDelayed(async (signal) => ask?.(signal), [ask && files, ...inputs], delayMs);
  return ask ? { data, problem: error ? explain(error) : undefined, isStale } : { isStale: false };
}
