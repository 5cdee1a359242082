// Opens, changes and saves every BPMN file that deploys in the folder MODELS, at any depth, or else the repository's examples.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { HOME } from '../support/broker.js';
import { deploy, until } from '../support/console.js';
import { difference, moveAll } from '../support/drawing.js';
import { draftBytes, openFile, useEditor } from '../support/editor.js';
import { decodeXml } from '../support/models.js';

const folder = process.env.MODELS ?? join(HOME, 'examples');
const skep = useEditor({ settings: ['--zeebe.broker.cluster.partitionsCount=1'] });

/** The reason for a refusal, or null. */
const refusalOf = (bytes) =>
  deploy(skep.broker, { 'model.bpmn': bytes }).then(
    () => null,
    ({ message }) => (assert.match(message, /: 400 /), message),
  );

test('should lose nothing of a model that deploys', async (context) => {
  const names = readdirSync(folder, { recursive: true }).filter((name) => /^(?!.*target\/).*\.bpmn$/.test(name));
  const page = await skep.open(null);
  // Each check would include all earlier drafts.
  await page.route('**/v2/drafts/**', (route) => route.abort());
  const faults = [];
  let count = 0;

  for (const name of names.sort()) {
    const bytes = readFileSync(join(folder, name));
    if (await refusalOf(bytes)) continue;
    await page.goto(`${skep.broker.url}#/editor`);
    await openFile(page, `model-${++count}.bpmn`, bytes);
    await page.locator('.bpmn-tools').waitFor();
    if (!bytes.equals(await draftBytes(page))) faults.push(`${name} was changed by opening it`);
    for (const note of await page.locator('.bpmn-notes p').allTextContents()) context.diagnostic(`${name}: ${note}`);

    const lanes = [...decodeXml(bytes).matchAll(/<(?:\w+:)?lane\s[^>]*?\bid="([^"]+)"/g)].map(([, id]) => id);
    await moveAll(page, lanes).catch((error) =>
      assert.fail(`${name}: ${page.problems[0] ?? error}\n${faults.join('\n')}`),
    );

    const saved = await until(async () => [await draftBytes(page)].find((now) => !now.equals(bytes)));
    const { lost, added } = await page.evaluate(difference, [decodeXml(bytes), decodeXml(saved)]);
    const found = [
      ...lost.map((fact) => `lost ${fact}`),
      ...added.map((fact) => `added ${fact}`),
      ...page.problems.splice(0),
      (await refusalOf(saved)) ?? [],
    ];
    faults.push(
      ...found
        .flat()
        .slice(0, 5)
        .map((fault) => `${name}: ${fault}`),
    );
  }

  if (faults.length) assert.fail(faults.join('\n'));
  assert.ok(count > 0, `Expected models that deploy in ${folder}, but there are none`);
  context.diagnostic(`Of ${names.length} files, ${count} deploy, and were changed, saved and deployed again`);
});
