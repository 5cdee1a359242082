// For dialogs that replace a whole setting, which the server cannot compare.
import { useRef } from 'preact/hooks';

/** Gives a check to await before saving. It throws once for each change since the dialog opened with `shown`. */
export function useConflictCheck<T>(what: string, shown: T, read: () => Promise<T>, describe: (value: T) => string) {
  const seen = useRef(describe(shown));
  return async () => {
    const current = describe(await read());
    if (current === seen.current) return;
    seen.current = current;
    throw new Error(`${what} was changed while you were editing. It is now: ${current}. Save again to overwrite it.`);
  };
}
