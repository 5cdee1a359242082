// A real broker from the built jar, with its data in a folder that goes when it stops.
import { spawn } from 'node:child_process';
import { pbkdf2Sync, randomBytes } from 'node:crypto';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const HOME = fileURLToPath(new URL('../../../..', import.meta.url));
const SKEP = join(HOME, 'bin/skep');
const FIRST_OFFSET = Number(process.env.PORT_OFFSET ?? 370);
const OFFSETS = 10;

/** The password of each user of `startBrokerWithUsers`. */
export const PASSWORD = 'secret-1';

const listen = (port) =>
  new Promise((resolve) => {
    const server = createServer().once('error', () => resolve(null));
    server.listen(port, '127.0.0.1', () => resolve(server.unref()));
  });

/** An offset whose ports are free. A port beside them is held, so that no other test takes the same. */
async function claimOffset() {
  for (let offset = FIRST_OFFSET; offset < FIRST_OFFSET + OFFSETS; offset++) {
    const claim = await listen(8089 + offset * 10);
    if (!claim) continue;
    const probes = await Promise.all([8080, 9600, 26500, 26501, 26502].map((port) => listen(port + offset * 10)));
    await Promise.all(probes.map((probe) => probe && new Promise((resolve) => probe.close(resolve))));
    if (probes.every(Boolean)) return { offset, claim };
    claim.close();
  }
  throw new Error(
    `Expected free ports at one of ${OFFSETS} offsets from ${FIRST_OFFSET}, but there are none. Set PORT_OFFSET.`,
  );
}

/** Starts one with three partitions, unless the settings (`--key=value`) say otherwise. Gives `{url, api, stop}`. */
export const startBroker = (...settings) => start(settings);

/**
 * Starts a broker with authentication: `{ada: 'operate', bob: 'look,work'}`. Tenants can follow the roles, as in
 * `'look:red,blue'`. Its `api` calls as an administrator.
 */
export const startBrokerWithUsers = (roles, ...settings) => start(settings, { ...roles, admin: 'administer' });

/** Starts `skep dev` on a new folder with these files, given as contents by their names. Also gives the `folder`. */
export const startDev = (files, ...settings) => start(settings, undefined, files);

/** As `skep user` writes it, but with a hash that takes no time. */
async function usersFile(folder, roles) {
  const salt = randomBytes(16);
  const hash = pbkdf2Sync(PASSWORD, salt, 1, 32, 'sha256');
  const password = ['pbkdf2-sha256', 1, salt.toString('base64'), hash.toString('base64')].join('$');
  await writeFile(
    join(folder, 'users'),
    Object.entries(roles)
      .map(([name, own]) => `${name}:${own.includes(':') ? own : `${own}:`}:${password}\n`)
      .join(''),
  );
  return join(folder, 'users');
}

/** The arguments of `skep dev` for a new folder with these files. */
async function devCommand(folder, files, offset) {
  await mkdir(folder);
  for (const [name, content] of Object.entries(files)) {
    await mkdir(dirname(join(folder, name)), { recursive: true });
    await writeFile(join(folder, name), content);
  }
  return ['dev', folder, `--port=${8080 + offset * 10}`, `--grpc-port=${26500 + offset * 10}`];
}

async function start(settings, roles, files) {
  const folder = await mkdtemp(join(tmpdir(), 'skep-console-'));
  const { offset, claim } = await claimOffset();
  const standard = {
    'zeebe.broker.network.host': '127.0.0.1',
    'zeebe.broker.network.portOffset': offset,
    'zeebe.broker.data.directory': join(folder, 'data'),
    'zeebe.broker.cluster.partitionsCount': 3,
    ...(roles ? { 'skep.access.users': await usersFile(folder, roles) } : {}),
  };
  const own = Object.entries(standard)
    .filter(([key]) => !settings.some((one) => one.startsWith(`--${key}=`)))
    .map(([key, value]) => `--${key}=${value}`);
  const project = join(folder, 'project');
  const command = files ? await devCommand(project, files, offset) : ['broker', ...own];
  const started = performance.now();
  const javaOptions = process.env.JAVA_OPTS ?? '-XX:TieredStopAtLevel=1';
  const env = {
    ...process.env,
    JAVA_OPTS: `${javaOptions} -Dskep.test.passwordHashIterations=1000${files ? ` -Djava.io.tmpdir=${folder}` : ''}`,
  };
  const child = spawn(SKEP, [...command, ...settings], { env, stdio: ['ignore', 'pipe', 'pipe'] });
  const kill = () => child.kill('SIGKILL');
  process.once('exit', kill);
  const log = [];
  child.stdout.on('data', (text) => log.push(String(text)));
  child.stderr.on('data', (text) => log.push(String(text)));
  const ended = new Promise((resolve) => child.once('exit', resolve));
  const url = `http://127.0.0.1:${8080 + offset * 10}/`;
  const identity = roles ? { authorization: `Basic ${btoa(`admin:${PASSWORD}`)}` } : {};

  /** Calls what stands behind `/v2/`, and throws unless it succeeds. */
  async function api(method, path, body) {
    const isJson = body !== undefined && !(body instanceof FormData);
    const headers = { ...identity, ...(isJson ? { 'content-type': 'application/json' } : {}) };
    const response = await fetch(`${url}v2/${path}`, { method, headers, body: isJson ? JSON.stringify(body) : body });
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${text}`);
    return text ? JSON.parse(text) : null;
  }

  /** Gets a file behind `/v2/`. */
  const text = async (path) => (await fetch(`${url}v2/${path}`, { headers: identity })).text();

  async function stop() {
    kill();
    await ended;
    process.off('exit', kill);
    claim.close();
    await rm(folder, { recursive: true, force: true });
  }

  const isReady = () =>
    files
      ? log.join('').includes('Waiting for changes')
      : fetch(`http://127.0.0.1:${9600 + offset * 10}/ready`)
          .then((answer) => answer.ok && api('GET', 'status').then(() => true))
          .catch(() => false);
  while (!(await isReady())) {
    if (child.exitCode !== null || performance.now() - started > 120_000) {
      await stop();
      throw new Error(`The broker does not start:\n${log.join('')}`);
    }
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
  return { url, folder: project, api, text, stop, log, readyMs: performance.now() - started };
}

/** Deploys files, given as contents by their names. With `staged`, each process can be rolled out by itself. */
export function deploy(broker, files, tenantId = '<default>', { staged = false, path = 'deployments' } = {}) {
  const body = new FormData();
  if (staged) body.append('staged', 'true');
  body.append('tenantId', tenantId);
  for (const [name, content] of Object.entries(files)) body.append('resources', new Blob([content]), name);
  return broker.api('POST', path, body);
}

/** Takes jobs of a type and does something with each. */
export async function work(broker, type, most, each) {
  const { jobs } = await broker.api('POST', 'jobs/activation', {
    type,
    timeout: 60_000,
    maxJobsToActivate: most,
    worker: 'back-office-1',
    requestTimeout: 20_000,
  });
  for (const job of jobs) await each(job);
  return jobs;
}
