// Receives the server's change events while the tab is visible.
import type { ChangeEvent } from './types';
import { request, unlessForbidden } from './client';

const RETRY_MS = 5000;

/**
 * Listens while the tab is visible, until `stop`. If the server offers no change events, the callback is never called.
 */
export function listen(tell: (change: ChangeEvent) => void) {
  let open: AbortController | null = null;
  let timer = 0;
  const state = { isListening: false, stop };

  async function start() {
    clearTimeout(timer);
    if (document.hidden || open) return;
    const mine = (open = new AbortController());
    let again = true;
    try {
      const response = await unlessForbidden(
        request('GET', 'changes', { accept: 'text/event-stream', signal: mine.signal }),
        null,
      );
      again = state.isListening = response !== null;
      if (response?.body) for await (const data of events(response.body)) tell(JSON.parse(data));
    } catch {
      // The connection is lost. Pages ask by themselves until there is another.
    }
    if (open !== mine) return;
    const wasListening = state.isListening;
    leave();
    // No further changes will be reported, so pages have to reload now and then poll.
    if (wasListening) tell({ isEverything: true, processInstanceKeys: [], entities: [] });
    if (again) timer = window.setTimeout(start, RETRY_MS);
  }

  function leave() {
    clearTimeout(timer);
    open?.abort();
    open = null;
    state.isListening = false;
  }

  // Browsers keep few connections to a server, and other windows need some.
  const follow = () => (document.hidden ? leave() : void start());

  function stop() {
    document.removeEventListener('visibilitychange', follow);
    leave();
  }

  document.addEventListener('visibilitychange', follow);
  void start();
  return state;
}

/** For pages that show some kinds of things, by their names in the API. */
export const about =
  (...kinds: string[]) =>
  ({ entities }: ChangeEvent) =>
    entities.some((kind) => kinds.includes(kind));

/** The data of server-sent events. */
export async function* events(body: ReadableStream<Uint8Array>) {
  const reader = body.getReader();
  const decoder = new TextDecoder();
  let text = '';
  for (;;) {
    const { done, value } = await reader.read();
    if (done) return;
    text += decoder.decode(value, { stream: true });
    const parts = text.split('\n\n');
    text = parts.pop() ?? '';
    for (const part of parts) {
      const data = part
        .split('\n')
        .filter((line) => line.startsWith('data:'))
        .map((line) => line.slice(5).trimStart());
      if (data.length) yield data.join('\n');
    }
  }
}
