// Commands of the user.
import { useRef, useState } from 'preact/hooks';
import { explain } from '../api/client';
import { refreshAll } from './live';
import { dismissFailure, notify } from './notice';

/** Runs a command, says `done` (unless empty) or why it failed, and reads the page again. Gives whether it worked. */
export async function act(done: string, command: () => Promise<unknown>) {
  dismissFailure();
  try {
    await command();
    if (done) notify(done);
    return true;
  } catch (error) {
    notify(explain(error), true);
    return false;
  } finally {
    await refreshAll();
  }
}

/** `run` is `act`, but does nothing while the former command is `busy`. */
export function useCommand() {
  const [busy, setBusy] = useState(false);
  const isRunning = useRef(false);
  async function run(done: string, command: () => Promise<unknown>) {
    if (isRunning.current) return false;
    setBusy((isRunning.current = true));
    try {
      return await act(done, command);
    } finally {
      setBusy((isRunning.current = false));
    }
  }
  return { run, busy };
}
