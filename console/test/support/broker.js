// A real broker from the built jar, with its data in a folder that goes when it stops.
import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const HOME = fileURLToPath(new URL('../../..', import.meta.url));
const OFFSET = Number(process.env.PORT_OFFSET ?? 370);

export const hasJar = existsSync(join(HOME, 'bootstrap/target/skep.jar'));

/** @typedef {{url: string, api: (method: string, path: string, body?: unknown) => Promise<any>, stop: () => Promise<void>, readyMs: number}} Broker */

/** @param {string[]} settings further ones @returns {Promise<Broker>} */
export async function startBroker(...settings) {
  const data = await mkdtemp(join(tmpdir(), 'skep-console-'));
  const started = performance.now();
  const child = spawn(join(HOME, 'bin/skep'), ['broker', '--zeebe.broker.network.host=127.0.0.1', `--zeebe.broker.network.portOffset=${OFFSET}`, `--zeebe.broker.data.directory=${data}`, ...settings], { stdio: ['ignore', 'pipe', 'pipe'] });
  const log = /** @type {string[]} */ ([]);
  child.stdout.on('data', (text) => log.push(String(text)));
  child.stderr.on('data', (text) => log.push(String(text)));
  const url = `http://127.0.0.1:${8080 + OFFSET * 10}/`;

  /** @param {string} method @param {string} path @param {unknown} [body] */
  async function api(method, path, body) {
    const response = await fetch(`${url}v2/${path}`, { method, ...(body instanceof FormData ? { body } : body === undefined ? {} : { body: JSON.stringify(body), headers: { 'content-type': 'application/json' } }) });
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${text}`);
    return text ? JSON.parse(text) : null;
  }

  async function stop() {
    const ended = new Promise((resolve) => child.once('exit', resolve));
    if (child.exitCode === null && child.kill()) await ended;
    await rm(data, { recursive: true, force: true });
  }

  for (;;) {
    if (child.exitCode !== null || performance.now() - started > 60_000) {
      await stop();
      throw new Error(`The broker does not start:\n${log.join('')}`);
    }
    if (await api('GET', 'status').then(() => true, () => false)) return { url, api, stop, readyMs: performance.now() - started };
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
}

/** @param {Broker} broker @param {Record<string, string>} files content by name */
export function deploy(broker, files) {
  const body = new FormData();
  for (const [name, content] of Object.entries(files)) body.append('resources', new Blob([content]), name);
  return broker.api('POST', 'deployments', body);
}

/** Takes jobs of a type and does something with each. @param {Broker} broker @param {string} type @param {number} most @param {(job: any) => Promise<unknown>} each */
export async function work(broker, type, most, each) {
  const { jobs } = await broker.api('POST', 'jobs/activation', { type, timeout: 60_000, maxJobsToActivate: most, worker: 'back-office-1', requestTimeout: 3000 });
  for (const job of jobs) await each(job);
  return jobs;
}
