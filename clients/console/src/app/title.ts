// The name of the tab.
import { useLayoutEffect } from 'preact/hooks';
import { store } from './store';

export const title = store<string | undefined>(undefined);

/** Names the tab otherwise than the table of routes does, while the component is shown. */
export function useTitle(text: string | undefined) {
  useLayoutEffect(() => {
    title.set(text);
    return () => title.set(undefined);
  }, [text]);
}
