// Reads the examples of the guides, and runs them as a user does: in a shell, with the default ports.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { until } from '../connectors/support/until.js';

export const HOME = fileURLToPath(new URL('../..', import.meta.url));
/** A temporary directory, which `.ci/guides` deletes. */
export const WORK = process.env.GUIDES_WORK;
/** Whether the .NET worker runs. `.ci/guides` installs its tools only then. */
export const VARIANTS = process.env.VARIANTS === '1';
/** Whether the Python and Go workers run. Their SDKs come from PyPI and the Go module proxy. */
export const SDKS = process.env.SDKS === '1';

export const read = (...path) => readFileSync(join(...path), 'utf8');
export const guide = (name) => read(HOME, 'docs/develop', `${name}.md`);

export function write(folder, files) {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
}

/** The code blocks of one language. */
export function blocks(text, language) {
  const found = [...text.matchAll(new RegExp(`^\`\`\`${language}\n(.*?)^\`\`\`$`, 'gms'))].map(([, code]) => code);
  assert.ok(found.length, `Expected a block of ${language}`);
  return found;
}

/** The first inline code that begins with `start`. */
export function inline(text, start) {
  const found = [...text.matchAll(/(?<!`)`([^`\n]+)`/g)].find(([, code]) => code.startsWith(start));
  assert.ok(found, `Expected inline code that begins with ${start}`);
  return found[1];
}

/** The commands of a `console` block, without their output. */
export const commandsIn = (block) =>
  [...block.matchAll(/^\$ ((?:.*\\\n)*.*)/gm)].map(([, command]) => command).join('\n');

const KEY = /\b\d{16}\b/g;

/** Matches the output that a guide shows. A line with `...` stands for any lines, and keys and times are samples. */
export function patternOf(shown) {
  const pattern = shown
    .replace(/[$()*+.?[\\\]^{|}]/g, '\\$&')
    .replace(/^ *(\\\.){3}\n/gm, '(?:.*\n)*')
    .replace(KEY, '(\\d{16})')
    .replace(/\d{4}-\d\d-\d\d \d\d:\d\d:\d\d UTC/g, '[-\\d :]{19} UTC');
  return new RegExp(`^${pattern}$`);
}

/** An empty directory that has the examples, like Skep's own. */
export function newFolder() {
  const folder = mkdtempSync(join(WORK, 'shell-'));
  symlinkSync(join(HOME, 'examples'), join(folder, 'examples'));
  return folder;
}

function start(script, cwd) {
  const env = { ...process.env, ZEEBE_BROKER_DATA_DIRECTORY: join(cwd, 'data') };
  const child = spawn('bash', ['-e', '-o', 'pipefail', '-c', script], {
    cwd,
    env,
    detached: true,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const shell = { output: '', child, closed: once(child, 'close') };
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (shell.output += text));
  return shell;
}

/** Runs commands that must succeed, and returns their output. */
export async function run(script, cwd = WORK) {
  const shell = start(script, cwd);
  const [code] = await shell.closed;
  assert.equal(code, 0, `${script}\n${shell.output}`);
  return shell.output;
}

/**
 * Runs the commands of a `console` block, and compares their output with the block's. A sample key in a command is
 * replaced by the real one from an earlier output, or by `key`. A command that reads the history may be repeated.
 */
export async function follow(block, cwd, key) {
  const realKeys = new Map();
  for (const [, command, shown] of block.matchAll(/^\$ ((?:.*\\\n|.*\n(?=    ))*.*)\n((?:(?!\$ ).*\n)*)/gm)) {
    const script = command.replace(KEY, (sample) => realKeys.get(sample) ?? key);
    const pattern = patternOf(shown);
    let output = await run(script, cwd);
    if (!pattern.test(output) && /^curl |^skep \w+ (list|show)/.test(command))
      await until(command, async () => pattern.test((output = await run(script, cwd))), 30_000).catch(() => {});
    assert.match(output, pattern, `${script}\n${output}\nThe guide shows:\n${shown}`);
    const printed = pattern.exec(output).slice(1);
    shown.match(KEY)?.forEach((sample, index) => realKeys.set(sample, printed[index]));
  }
}

/** Starts commands that keep running. `until` waits for a condition while they run, and `stop` kills all their processes. */
export function background(script, cwd) {
  const shell = start(script, cwd);
  return {
    output: () => shell.output,
    until: (what, condition) =>
      until(
        what,
        () => {
          assert.equal(shell.child.exitCode, null, 'Expected the commands to keep running');
          return condition();
        },
        300_000,
      ).catch((error) => assert.fail(`${error.message}\n${script}\n${shell.output}`)),
    async stop() {
      try {
        process.kill(-shell.child.pid, 'SIGKILL');
      } catch (error) {
        if (error.code !== 'ESRCH') throw error;
      }
      await shell.closed;
    },
  };
}

/** Starts commands that run a broker until the test ends, and waits until it is ready. */
export async function serve(test, script, cwd = newFolder()) {
  const broker = background(script, cwd);
  test.after(broker.stop);
  const isReady = () =>
    fetch('http://127.0.0.1:8080/v2/status').then(
      ({ ok }) => ok,
      () => false,
    );
  await broker.until('a ready broker', async () => /Next: |Waiting for changes/.test(broker.output()) && isReady());
  return broker;
}

/** Posts JSON or a FormData to `/v2/PATH`, and returns the parsed response. */
export async function api(path, body) {
  const content =
    body instanceof FormData
      ? { body }
      : { body: JSON.stringify(body), headers: { 'content-type': 'application/json' } };
  const response = await fetch(`http://127.0.0.1:8080/v2/${path}`, { method: 'POST', ...content });
  const text = await response.text();
  assert.ok(response.ok, `${path}: ${text}`);
  return text && JSON.parse(text);
}

export const search = async (entities, filter = {}) => (await api(`${entities}/search`, { filter })).items;

export function deploy(files) {
  const body = new FormData();
  for (const [name, content] of Object.entries(files)) body.append('resources', new Blob([content]), name);
  return api('deployments', body);
}

export const startInstance = async (processDefinitionId, variables = {}) =>
  (await api('process-instances', { processDefinitionId, variables })).processInstanceKey;

/** Waits for the end of an instance while `program` runs, and returns its variables. Fails for an incident. */
export async function resultOf(processInstanceKey, program) {
  await program.until('a completed instance', async () => {
    assert.deepEqual(
      (await search('incidents', { processInstanceKey })).map(({ errorMessage }) => errorMessage),
      [],
    );
    return (await search('process-instances', { processInstanceKey, state: 'COMPLETED' })).length;
  });
  const variables = await search('variables', { processInstanceKey, scopeKey: processInstanceKey });
  return Object.fromEntries(variables.map(({ name, value }) => [name, JSON.parse(value)]));
}
