// What the server says has changed, while somebody looks.
import { follow } from './api.js';

/** @typedef {{isEverything: boolean, processInstanceKeys: string[], entities: string[]}} Change */

const RETRY_MS = 5000;

/**
 * Where the server cannot tell, nobody is told.
 * @param {(change: Change) => void} tell @returns {{isListening: boolean}}
 */
export function listen(tell) {
  const state = { isListening: false };
  /** @type {AbortController | null} */
  let open = null;
  let timer = 0;
  const start = async () => {
    clearTimeout(timer);
    if (document.hidden || open) return;
    const mine = (open = new AbortController());
    let again = true;
    try {
      const body = await follow('changes', mine.signal);
      again = body !== null;
      state.isListening = again;
      if (body) for await (const data of events(body)) tell(JSON.parse(data));
    } catch {
      // The connection is lost. Pages ask by themselves until there is another.
    }
    if (open !== mine) return;
    open = null;
    const wasListening = state.isListening;
    state.isListening = false;
    // What happens from now on is told by nobody: pages have to ask, and go on asking.
    if (wasListening) tell({ isEverything: true, processInstanceKeys: [], entities: [] });
    if (again) timer = window.setTimeout(start, RETRY_MS);
  };
  document.addEventListener('visibilitychange', () => {
    if (!document.hidden) {
      void start();
      return;
    }
    // Browsers keep few connections to a server, and other windows need some.
    const left = open;
    open = null;
    state.isListening = false;
    left?.abort();
  });
  void start();
  return state;
}

/** For pages that show some kinds of things. @param {...string} kinds by their names in the API @returns {(change: Change) => boolean} */
export const about = (...kinds) => ({ entities }) => entities.some((kind) => kinds.includes(kind));

/** The data of server-sent events. @param {ReadableStream<Uint8Array>} body */
export async function* events(body) {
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
      const data = part.split('\n').filter((line) => line.startsWith('data:')).map((line) => line.slice(5).trimStart());
      if (data.length) yield data.join('\n');
    }
  }
}
