// The editor draws the examples of docs/model completely. With PICTURES=1, this makes the pictures of those guides.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { test } from 'node:test';
import { HOME } from '../support/broker.js';
import { barButton, showPanel, useEditor } from '../support/editor.js';

const EXAMPLES = `${HOME}examples/model/`;
const files = Object.fromEntries(
  readdirSync(EXAMPLES, { recursive: true })
    .filter((path) => /\.(bpmn|dmn|form)$/.test(path))
    .map((path) => [basename(path), readFileSync(EXAMPLES + path, 'utf8')]),
);
const skep = useEditor({ folder: files });
const WINDOW = { width: 1440, height: 1200, deviceScaleFactor: 2 };

async function picture(locator, name) {
  if (process.env.PICTURES) await locator.screenshot({ path: `${HOME}docs/images/model-${name}.png` });
}

async function exportDiagram(page) {
  await page.locator('.editor-main > [aria-busy=false]').waitFor();
  await barButton(page, 'More').click();
  const [download] = await Promise.all([page.waitForEvent('download'), barButton(page, 'Export as SVG').click()]);
  const text = readFileSync(await download.path(), 'utf8');
  return text.slice(text.indexOf('<svg'));
}

for (const file of Object.keys(files).filter((name) => name.endsWith('.bpmn')))
  test(`should draw every element of ${file}`, async () => {
    const elements = /<(?:\w+(?:Event|Task|Gateway)|callActivity|sequenceFlow|association) id="(.*?)"/g;
    const ids = [...files[file].matchAll(elements)].map(([, id]) => id);

    const svg = await exportDiagram(await skep.edit(file));

    const missing = ids.filter((id) => !svg.includes(`data-element-id="${id}"`));
    assert.ok(ids.length > 0);
    assert.deepEqual(missing, []);
    const page = await skep.open(null, WINDOW);
    await page.setContent(`<main style="width: fit-content; padding: 16px; background: white">${svg}</main>`);
    await picture(page.locator('main'), basename(file, '.bpmn'));
  });

test('should show the amount of a refund only after its approval', async () => {
  const page = await skep.edit('refund-review.form', undefined, { ...WINDOW, width: 900 });
  await page.getByText('Preview', { exact: true }).click();
  const sample = await showPanel(page, 'Variables');
  await sample.getByLabel('Variables of the preview').fill('{"orderId": "A-17", "amount": 80}');
  const preview = page.getByRole('region', { name: 'Preview' });
  await preview.getByText('Refund for order A-17').waitFor();
  assert.equal(await preview.getByLabel('Amount in EUR').count(), 0);

  await preview.getByRole('radio', { name: 'Approve' }).check();

  assert.equal(await preview.getByLabel('Amount in EUR').inputValue(), '80');
  await picture(preview.locator('.card').first(), 'refund-review');
});
