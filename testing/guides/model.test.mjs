// The guides of docs/model show their examples as they are, and their commands print what the guides say.
import assert from 'node:assert/strict';
import { cpSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import {
  api,
  blocks,
  commandsIn,
  HOME,
  newFolder,
  patternOf,
  read,
  resultOf,
  run,
  search,
  serve,
  write,
} from './support.mjs';

const EXAMPLES = join(HOME, 'examples/model');
/** Each guide has a folder of examples with its name. */
const NAMES = readdirSync(EXAMPLES);

const guide = (name) => read(HOME, 'docs/model', `${name}.md`);
const withoutIndent = (text) => text.replace(/^ +/gm, '').trim();
const serveExamples = (t) => serve(t, blocks(guide('README'), 'sh')[0]);

test('should quote the examples unchanged', () => {
  for (const name of NAMES) {
    const files = readdirSync(join(EXAMPLES, name)).map((file) => withoutIndent(read(EXAMPLES, name, file)));
    // An empty line separates excerpts that need not be adjacent in the file.
    const excerpts = blocks(guide(name), '(?:xml|yaml|json)').flatMap((block) => block.split('\n\n'));

    const outdated = excerpts.filter((one) => !files.some((file) => file.includes(withoutIndent(one))));

    assert.deepEqual(outdated, [], name);
  }
});

test('should find no fault in the examples', async () => {
  assert.match(await run('skep check --fail-on-warning examples/model', HOME), /no errors, no warnings\.$/m);
});

test('should print the output that the guides show', async (t) => {
  await serveExamples(t);

  for (const block of NAMES.flatMap((name) => blocks(guide(name), 'console')))
    assert.equal(await run(commandsIn(block), HOME), block.replace(/^\$ .*\n/gm, ''));
});

test('should correlate the payments that were published early', async (t) => {
  const broker = await serveExamples(t);
  await run([...blocks(guide('messages'), 'sh'), 'skep start payment -s orderId=A-18'].join('\n'));

  const { jobs } = await api('jobs/activation', { type: 'send-invoice', timeout: 60_000, maxJobsToActivate: 2 });
  for (const { jobKey } of jobs) await api(`jobs/${jobKey}/completion`, {});

  assert.equal(jobs.length, 2);
  for (const job of jobs) assert.equal((await resultOf(job.processInstanceKey, broker)).paidAmount, 40);
});

test('should roll out a changed table of the order process', async (t) => {
  const folder = newFolder();
  const shop = join(folder, 'shop');
  const [deploy, rollOut, start] = blocks(guide('order'), 'sh');
  cpSync(join(EXAMPLES, 'order'), shop, { recursive: true });
  await serve(t, 'skep broker', folder);
  await run(deploy, folder);
  write(shop, { 'order-risk.dmn': read(shop, 'order-risk.dmn').replace('&gt; 1000', '&gt; 500') });

  const output = await run(rollOut, folder);

  assert.match(output, patternOf(blocks(guide('order'), 'text')[0]));
  assert.match(await run(start, folder), /^Started \d+ of shop-order/);
  assert.equal((await search('decision-definitions', { decisionDefinitionId: 'order-risk' })).length, 2);
});
