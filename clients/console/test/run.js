// Runs tests: all of them, or the files that are named. Options such as --test-name-pattern=TEXT go to Node.
// The console is bundled first if a browser test is among them, unless SKEP_BUILT says that the build has just done that.
import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

process.chdir(fileURLToPath(new URL('..', import.meta.url)));
const given = process.argv.slice(2);
const options = given.filter((one) => one.startsWith('--'));
const named = given.filter((one) => !one.startsWith('--'));
const files = (named.length ? named : ['test/unit', 'test/browser']).flatMap((one) =>
  one.endsWith('.js')
    ? one
    : readdirSync(one, { recursive: true })
        .filter((name) => name.endsWith('.test.js'))
        .map((name) => `${one}/${name}`),
);

/** Returns whether Node succeeded. A failure also sets the exit code of this script. */
function node(...parameters) {
  const { status } = spawnSync(process.execPath, parameters, { stdio: 'inherit' });
  if (status !== 0) process.exitCode = status ?? 1;
  return status === 0;
}

const reporters = ['spec', '../../.ci/node-results.mjs'].flatMap((reporter) => [
  `--test-reporter=${reporter}`,
  '--test-reporter-destination=stdout',
]);
const test = (some, ...more) => node(...more, '--test', ...reporters, '--test-concurrency=2', ...options, ...some);
const inBrowser = files.filter((one) => one.includes('browser/'));
const units = files.filter((one) => !inBrowser.includes(one));
if (units.length) test(units, '--import=./test/support/register.js');
if (inBrowser.length && (process.env.SKEP_BUILT || node('build/bundle.js'))) test(inBrowser);
