// Sets the retry policy and applies each template on each element that takes it, in every BPMN file of the folder MODELS,
// at any depth, or else in a few of the repository's. SLICE=2/4 takes the second quarter of the files.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { build } from 'esbuild';
import { elementTemplates } from '../../build/editors.js';
import { HOME } from '../support/broker.js';
import { launch } from '../support/browser.js';
import { decodeXml } from '../support/models.js';
import { CONFIGURED, LINKED } from '../support/templates.js';

function models() {
  const read = (folder, name) => [name, decodeXml(readFileSync(join(folder, name)))];
  const { MODELS, SLICE = '1/1' } = process.env;
  if (!MODELS) return [['configured', CONFIGURED], ['linked', LINKED], read(HOME, 'examples/expense/expense.bpmn')];
  const [slice, slices] = SLICE.split('/').map(Number);
  return readdirSync(MODELS, { recursive: true })
    .filter((name) => /^(?!.*target\/).*\.bpmn$/.test(name))
    .sort()
    .filter((_, at) => at % slices === slice - 1)
    .map((name) => read(MODELS, name));
}

test('should lose nothing that a template or a retry policy does not bind', async (context) => {
  const { outputFiles } = await build({
    entryPoints: [join(HOME, 'clients/console/test/support/templates-page.js')],
    bundle: true,
    write: false,
    loader: { '.css': 'empty' },
    plugins: [elementTemplates(join(HOME, 'packaging/element-templates'))],
  });
  const browser = await launch();
  context.after(() => browser.close());
  const page = await browser.newPage();
  const faults = [];
  page.on('pageerror', (error) => faults.push(error.stack));
  await page.addScriptTag({ content: outputFiles[0].text });
  const totals = { files: 0 };

  for (const [name, text] of models()) {
    const found = await page
      .evaluate((text) => window.editWithTemplates(text), text)
      .catch((error) => ({ counts: {}, faults: [error.message] }));
    faults.push(...found.faults.slice(0, 5).map((fault) => `${name}: ${fault}`));
    for (const [kind, count] of Object.entries({ files: 1, ...found.counts }))
      totals[kind] = (totals[kind] ?? 0) + count;
  }

  context.diagnostic(JSON.stringify(totals));
  if (faults.length) assert.fail(faults.join('\n'));
  assert.ok(totals.policies > 0 && totals.applied > 0, 'Expected models with tasks, but there are none');
});
