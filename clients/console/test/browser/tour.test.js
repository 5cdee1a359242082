// The tour's steps in the editor, with the values that its text names. With PICTURES=1, it makes the picture of the README and the tour.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { HOME } from '../support/broker.js';
import { picture, until } from '../support/console.js';
import { property, shape } from '../support/drawing.js';
import { barButton, hasStatus, showPanel, useEditor } from '../support/editor.js';
import { changedLines } from '../support/losses.js';

const read = (path) => readFileSync(HOME + path, 'utf8');
const FILES = ['expense.bpmn', 'approval.form', 'expense.test.yaml'];
const skep = useEditor({ folder: Object.fromEntries(FILES.map((name) => [name, read(`examples/expense/${name}`)])) });

async function setCondition(page, text) {
  await property(page, 'conditionExpression').locator('.cm-content').click();
  await page.keyboard.press('Control+a');
  await page.keyboard.type(text);
}

test('should edit, run and save the model as the tour says', async () => {
  const steps = /^## Edit the model.*?^(1\. .*?)^$/ms.exec(read('docs/start/tour.md'))[1];
  const [file, name, broken, changed, variables] = [...steps.matchAll(/`(.*?)`/g)].map(([, code]) => code);
  const page = await skep.open('#/editor', { width: 1440, height: 900 });
  await page.getByRole('link', { name: file }).click();
  await shape(page, 'is-large').click();
  await property(page, 'name').getByRole('textbox').fill(name);
  await shape(page, 'is-large_label').getByText('500?').waitFor();
  await shape(page, 'large_label').click();

  await setCondition(page, broken);
  const problems = await showPanel(page, 'Problems');
  await problems.getByRole('button', { name: /^Error/ }).waitFor();
  await setCondition(page, changed);
  await problems.getByText('No problems found.').waitFor();

  const run = await showPanel(page, 'Run');
  await run.getByLabel('Start variables').fill(variables);
  await run.getByRole('button', { name: 'Start', exact: true }).click();
  const complete = run.getByRole('group', { name: 'Pay out' }).getByRole('button', { name: 'Complete', exact: true });
  await complete.waitFor();
  // The field checks its expression with a delay.
  await page.getByText('Unparsable FEEL expression.').waitFor({ state: 'hidden' });
  await picture(page, 'editor');
  await complete.click();
  await run.getByRole('status').getByText('Completed').waitFor();

  await barButton(page, 'Save').click();
  await hasStatus(page, 'Saved and deployed');
  await until(() => /FAIL +A large expense is paid after approval/.test(skep.broker.log.join('')));
  const saved = await skep.read(file);
  assert.match(saved, /amount &gt; 500/);
  // The name, the size of its label, and the condition.
  assert.ok(changedLines(read(`examples/expense/${file}`), saved) <= 6, saved);
});
