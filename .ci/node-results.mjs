// A reporter for `node --test` that appends a row for each test to the file RESULTS, if that variable is set. The columns
// are separated by tabs: passed, failed or skipped; seconds; the test's file from the repository's root; the test's name.
import { appendFileSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { Transform } from 'node:stream';
import { fileURLToPath } from 'node:url';

const ROOT = fileURLToPath(new URL('..', import.meta.url));
const RESULTS = process.env.RESULTS && resolve(ROOT, process.env.RESULTS);

const fromRoot = (file) => relative(ROOT, file.startsWith('file:') ? fileURLToPath(file) : file);

/** The name of the current test, after those of the suites and tests that contain it. */
const names = [];
let testFile = '';
let previousNesting = 0;

function record({ type, data }) {
  if (type === 'test:start') names.splice(data.nesting, Infinity, data.name);
  if (type !== 'test:pass' && type !== 'test:fail') return;

  // A hook that fails has the file that declares it, which may be a shared one. Node reports one test file after another.
  if (/\.test\.m?js$/.test(data.file ?? '')) testFile = fromRoot(data.file);
  const hasChildren = previousNesting > data.nesting;
  previousNesting = data.nesting;
  if (hasChildren && (type === 'test:pass' || data.details.error?.failureType === 'subtestsFailed')) return;

  const result =
    data.todo || (data.skip && type === 'test:pass') ? 'skipped' : type === 'test:pass' ? 'passed' : 'failed';
  const seconds = ((data.details.duration_ms ?? 0) / 1000).toFixed(3);
  const isFile = resolve(data.name) === data.file;
  const name = [...names.slice(0, data.nesting), isFile ? fromRoot(data.name) : data.name].join(' > ');
  appendFileSync(RESULTS, `${[result, seconds, testFile, name.replace(/[\t\r\n]+/g, ' ')].join('\t')}\n`);
}

export default new Transform({
  writableObjectMode: true,
  transform(event, _encoding, done) {
    if (RESULTS) record(event);
    done();
  },
});
