// Runs workflows by Restate's ingress. Arguments: the ports of ingress, admin API and worker.
import { randomUUID } from 'node:crypto';
import { Agent, request } from 'node:http';
import { json, text } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { takeOrders } from './load.js';

const START_WITHIN_MS = 120_000;
const [ingress, admin, worker] = process.argv.slice(2);

// The leanest client of Node: it runs on the cores that Restate needs.
const agent = new Agent({ keepAlive: true });

async function post(port, path, body) {
  const response = await new Promise((resolve, reject) => {
    const headers = { 'content-type': 'application/json' };
    request({ host: '127.0.0.1', port, path, method: 'POST', headers, agent }, resolve).on('error', reject).end(JSON.stringify(body));
  });
  if (response.statusCode < 300) return json(response);
  throw new Error(`Expected Restate to take ${path}, but it answers ${response.statusCode}: ${await text(response)}`);
}

async function onceItIsUp(call) {
  for (const end = performance.now() + START_WITHIN_MS; ; await pause(200)) {
    try {
      return await call();
    } catch (failure) {
      if (performance.now() > end) throw failure;
    }
  }
}

const run = (steps, input) => post(ingress, `/steps/${randomUUID()}/run`, { steps, ...input });

await onceItIsUp(() => post(admin, '/deployments', { uri: `http://127.0.0.1:${worker}` }));
await onceItIsUp(() => run(1, {}));
await takeOrders(run);
