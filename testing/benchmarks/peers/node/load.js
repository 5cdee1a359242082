// What `bin/skep bench` does to a gateway, for a peer that is called from Node.
import { createInterface } from 'node:readline';

const IN_FLIGHT = 64;

/** Steps of a workflow, by scenario. */
const STEPS = { task: 1, 'ten-tasks': 10 };

/** 100 bytes, as the variables of Skep's instances. */
const INPUT = { amount: 7, payload: 'x'.repeat(75) };

/**
 * Says `ready`, reads lines such as `task 5`, loads the peer for so many seconds, and answers each with workflows a second.
 * @param {(steps: number, input: object) => Promise<number>} run runs a workflow, and returns its number of steps
 */
export async function takeOrders(run) {
  console.log('ready');
  for await (const order of createInterface({ input: process.stdin })) {
    const [scenario, seconds] = order.split(' ');
    console.log(`${await perSecond(run, STEPS[scenario], Number(seconds))}`);
  }
  process.exit(0);
}

/** The better of two rates: until the time is over, and until those under way have ended too. */
async function perSecond(run, steps, seconds) {
  const begin = performance.now();
  const end = begin + 1000 * seconds;
  let inTime = 0;
  let all = 0;
  async function oneAfterAnother() {
    while (performance.now() < end) {
      const taken = await run(steps, INPUT);
      if (taken !== steps) throw new Error(`Expected a workflow of ${steps} steps, but got ${taken}`);
      all++;
      if (performance.now() < end) inTime++;
    }
  }
  await Promise.all(Array.from({ length: IN_FLIGHT }, oneAfterAnother));
  return Math.max(inTime / seconds, (1000 * all) / (performance.now() - begin));
}
