// Shows and moves the engine's clock, where the server allows that: in `skep dev` and in tests.
import { useLayoutEffect } from 'preact/hooks';
import { get, post } from '../api/client';
import type { ClockState } from '../api/types';
import { Button } from '../ui/Button';
import { Dialog, show } from '../ui/Dialog';
import { DURATION_HINT, parseDuration } from '../ui/duration';
import { Field } from '../ui/Field';
import { clockOffset, engineNow, inFull, span } from '../ui/format';
import { useLive } from './live';
import { UPDATE_CLUSTER } from './needs';
import { useStore } from './store';
import { lacks } from './user';

/** A smaller difference is the time that the request took. */
const MIN_OFFSET_MS = 2000;

async function readOffset(signal: AbortSignal) {
  const sentAt = Date.now();
  const { timestamp } = await get<ClockState>('clock', signal);
  if (timestamp === null) return null;
  const receivedAt = Date.now();
  const isMoved = timestamp < sentAt - MIN_OFFSET_MS || timestamp > receivedAt + MIN_OFFSET_MS;
  return isMoved ? timestamp - sentAt : 0;
}

export function ClockControl() {
  const { data: offset } = useLive(readOffset, [], { concerns: () => false, everyMs: 60_000, quiet: true });
  useLayoutEffect(() => clockOffset.set(offset ?? 0), [offset]);
  if (offset === undefined || offset === null) return null;
  return (
    <Button kind="plain" disabled={lacks(UPDATE_CLUSTER)} onClick={() => show(<AdvanceClock />)}>
      {offset ? `Clock ${offset > 0 ? '+' : '−'}${span(Math.abs(offset))}` : 'Clock'}
    </Button>
  );
}

function AdvanceClock() {
  useStore(clockOffset);
  const advance = (form: HTMLFormElement) =>
    post('clock/advance', { duration: parseDuration('Advance by', new FormData(form).get('duration') as string) });
  return (
    <Dialog title="Advance the clock" confirm="Advance" done="Clock advanced" onConfirm={advance}>
      <p>The engine’s time is {inFull(new Date(engineNow()).toISOString())}.</p>
      <p>Timers that become due fire, jobs time out and messages expire, in all instances.</p>
      <Field label="Advance by" hint={DURATION_HINT}>
        <input name="duration" required autocomplete="off" />
      </Field>
    </Dialog>
  );
}
