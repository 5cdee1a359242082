// Switching between files, the menu of a file, and the room that the editor gets.
import assert from 'node:assert/strict';
import { readFile, rename } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, test } from 'node:test';
import { HOME } from '../support/broker.js';
import { expectAccessible, screenshots, until } from '../support/console.js';
import { draftWith, openGroup, property, shape, tool } from '../support/drawing.js';
import { barButton, draftText, hasStatus, opened, showPanel, useEditor } from '../support/editor.js';

const example = (name) => readFile(join(HOME, 'examples/expense', name), 'utf8');
const PROCESS = await example('expense.bpmn');
const FORM = await example('approval.form');
const TABLE = `<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="limits" name="Limits" namespace="test">
  <decision id="limit" name="Limit">
    <decisionTable id="table">
      <input id="in"><inputExpression id="tier" typeRef="string"><text>tier</text></inputExpression></input>
      <output id="out" name="limit" typeRef="number" />
      <rule id="rule">
        <inputEntry id="if"><text>"gold"</text></inputEntry>
        <outputEntry id="then"><text>500</text></outputEntry>
      </rule>
    </decisionTable>
  </decision>
</definitions>
`;
const copy = (id) => PROCESS.replaceAll('"expense"', `"${id}"`);

const button = (within, name) => within.getByRole('button', { name, exact: true });
const confirm = (page, name) => button(page.getByRole('dialog'), name).click();
const ready = (page) => page.locator('.editor-main > [aria-busy=false]').waitFor();

async function chooseMore(page, name) {
  await barButton(page, 'More').click();
  await barButton(page, name).click();
}

async function switchTo(page, name) {
  await page.getByLabel('Switch file').selectOption(`#/editor?file=${name}`);
  await opened(page, name);
  await ready(page);
}

/** Leaves the label open. */
async function typeLabel(page, text) {
  await ready(page);
  await shape(page, 'pay-out').click();
  await page.keyboard.press('e');
  await page.keyboard.press('Control+a');
  await page.keyboard.type(text);
}

async function setLabel(page, text) {
  await typeLabel(page, text);
  await page.keyboard.press('Enter');
  await draftWith(page, text);
}

async function renameTo(page, name) {
  await page.getByLabel('File name').fill(name);
  await confirm(page, 'Rename');
}

describe('in skep dev', () => {
  const skep = useEditor({ folder: { 'expense.bpmn': PROCESS, 'approval.form': FORM, 'limits.dmn': TABLE } });

  test('should keep the undo history of each kind of file, and the selection, while others are edited', async () => {
    const page = await skep.edit('expense.bpmn');
    await typeLabel(page, 'Transfer');
    await switchTo(page, 'limits.dmn');
    await page.locator('td[data-element-id="then"]').click();
    await page.keyboard.press('End');
    await page.keyboard.type('1');
    await draftWith(page, '5001');
    await switchTo(page, 'approval.form');
    await page.locator('.fjs-element[data-field-type=textarea]').click();
    const key = page.locator('[data-entry-id=key] input');
    await until(async () => (await key.inputValue()) === 'comment');
    await key.fill('remark');
    await draftWith(page, 'remark');
    await page.getByLabel('Main navigation').getByRole('link', { name: 'Processes' }).click();
    await page.getByRole('heading', { name: 'Processes' }).waitFor();
    await page.goBack();

    for (const [name, changed, original] of [
      ['expense.bpmn', 'Transfer', PROCESS],
      ['limits.dmn', '5001', TABLE],
      ['approval.form', 'remark', FORM],
    ]) {
      await switchTo(page, name);
      await draftWith(page, changed);
      if (name === 'expense.bpmn') await shape(page, 'pay-out').and(page.locator('.selected')).waitFor();
      if (name !== 'expense.bpmn') {
        await page.evaluate(() => document.activeElement.blur());
        await page.keyboard.press('Control+z');
        await hasStatus(page, 'Saved and deployed');
        await page.keyboard.press('Control+y');
        await draftWith(page, changed);
      }
      await button(page, 'Undo').click();
      await hasStatus(page, 'Saved and deployed');
      assert.equal(await draftText(page), original);
    }
  });

  test('should take keys in a diagram right after switching to it', async () => {
    await skep.write('target.bpmn', copy('target'));
    const page = await skep.edit('expense.bpmn');
    const focused = page.locator('.djs-container > svg:focus');
    await setLabel(page, 'Transfer');
    await page.locator('.djs-container > svg').focus();
    await page.keyboard.press('Control+c');

    await switchTo(page, 'target.bpmn');
    await focused.waitFor();
    const { x, y, height } = await page.locator('.bpmn-canvas').boundingBox();
    await page.mouse.move(x + 300, y + height - 90);
    await page.keyboard.press('Control+v');
    await page.mouse.move(x + 310, y + height - 80);
    await page.mouse.click(x + 310, y + height - 80);
    await draftWith(page, 'Transfer');

    await switchTo(page, 'expense.bpmn');
    await focused.waitFor();
    await page.keyboard.press('Control+z');
    await until(async () => (await draftText(page)) === PROCESS);
  });

  test('should show the buttons of the selected element beside it after switching back', async () => {
    const page = await skep.edit('expense.bpmn');
    await shape(page, 'pay-out').click();
    const pad = await page.locator('.djs-context-pad.open').elementHandle();

    await switchTo(page, 'approval.form');
    // The diagram reports scrolling with a delay, so that can be after it has left the page.
    await pad.evaluate((one) =>
      one.closest('.djs-container').dispatchEvent(new WheelEvent('wheel', { deltaY: 5, bubbles: true })),
    );
    await until(() => pad.evaluate((one) => parseFloat(one.style.left) < 20));
    await switchTo(page, 'expense.bpmn');

    await until(async () => {
      const [task, buttons] = await Promise.all(
        [shape(page, 'pay-out'), page.locator('.djs-context-pad')].map((one) => one.boundingBox()),
      );
      return Math.abs(buttons.x - task.x - task.width) < 20;
    });
  });

  test('should show the whole list of templates above a panel, and a long label beside its checkbox', async () => {
    const page = await skep.edit('expense.bpmn', undefined, { width: 1366, height: 650 });
    await showPanel(page, 'Problems');
    await shape(page, 'pay-out').click();
    await page.locator('.bio-properties-panel-select-template-button').click();

    await until(() =>
      page.locator('.djs-popup').evaluate((popup) => {
        const { left, bottom } = popup.getBoundingClientRect();
        const isOverPanel = bottom - 4 > document.querySelector('.editor-drawer').getBoundingClientRect().top;
        return isOverPanel && popup.contains(document.elementFromPoint(left + 20, bottom - 4));
      }),
    );

    await page.locator('.djs-popup .entry', { hasText: 'Skep: REST' }).click();
    await openGroup(page, 'Request');
    const name = 'Store the response as a document';
    const [box, label] = await Promise.all([page.getByLabel(name).boundingBox(), page.getByText(name).boundingBox()]);
    assert.ok(label.x > box.x + box.width && label.y < box.y + box.height);
  });

  test('should show the source from its first line', async () => {
    const page = await skep.edit('expense.bpmn');

    await chooseMore(page, 'Edit as XML');

    const source = page.locator('.editor-source:focus');
    assert.deepEqual(await source.evaluate((one) => [one.selectionStart, one.scrollTop]), [0, 0]);
  });

  test('should close the editor that was unused for longest, and keep its draft', async () => {
    const names = Array.from({ length: 10 }, (_, at) => `many-${at}.form`);
    for (const name of names) await skep.write(name, JSON.stringify({ id: name, type: 'default', components: [] }));
    const page = await skep.edit('expense.bpmn');
    await setLabel(page, 'Transfer');

    for (const name of [...names, 'expense.bpmn']) await switchTo(page, name);

    await shape(page, 'pay-out').getByText('Transfer').waitFor();
    assert.ok(await tool(page, 'Undo').isDisabled());
  });

  test('should move unsaved changes with a file that is renamed outside', async () => {
    const page = await skep.edit('first.bpmn', copy('moving'));
    await setLabel(page, 'Transfer');

    await rename(skep.pathOf('first.bpmn'), skep.pathOf('second.bpmn'));

    await opened(page, 'second.bpmn');
    await hasStatus(page, 'Unsaved changes');
    assert.ok(await tool(page, 'Undo').isEnabled());
    const link = page.url();
    await page.goto('about:blank');
    await rename(skep.pathOf('second.bpmn'), skep.pathOf('third.bpmn'));
    await page.goto(link);
    await opened(page, 'third.bpmn');
    await barButton(page, 'Save').click();
    await hasStatus(page, 'Saved and deployed');
    assert.match(await skep.read('third.bpmn'), /name="Transfer"/);
    await assert.rejects(skep.read('first.bpmn'), { code: 'ENOENT' });
  });

  test('should rename and delete a file', async () => {
    const page = await skep.edit('old.bpmn', copy('renamed'));
    await setLabel(page, 'Transfer');

    await chooseMore(page, 'Rename file');
    await renameTo(page, 'new.dmn');
    await page.getByText('Enter a name that ends with .bpmn.').waitFor();
    await renameTo(page, 'expense.bpmn');
    await page.getByText("The folder already has a file 'expense.bpmn'").waitFor();
    await screenshots(page, 'editor-rename');
    await renameTo(page, 'sub/new.bpmn');

    await opened(page, 'sub/new.bpmn');
    await draftWith(page, 'Transfer');
    assert.equal(await skep.read('sub/new.bpmn'), copy('renamed'));
    await assert.rejects(skep.read('old.bpmn'), { code: 'ENOENT' });

    await chooseMore(page, 'Delete file');
    await page.getByText('with your unsaved changes').waitFor();
    await confirm(page, 'Delete');

    await page.getByRole('link', { name: 'expense.bpmn' }).waitFor();
    await page.getByRole('link', { name: 'new.bpmn' }).waitFor({ state: 'detached' });
    await assert.rejects(skep.read('sub/new.bpmn'), { code: 'ENOENT' });
  });

  test('should apply source text only if it parses, and keep it until then', async () => {
    const page = await skep.edit('expense.bpmn');
    const source = page.getByRole('dialog').getByRole('textbox');
    const broken = PROCESS.replace('name="Pay out"', 'name="Transfer');
    await chooseMore(page, 'Edit as XML');
    assert.equal(await source.inputValue(), PROCESS);

    await source.fill(broken);
    await confirm(page, 'Apply');
    await page.getByText(/not valid XML: .*line \d+/).waitFor();
    await page.keyboard.press('Escape');
    await hasStatus(page, 'Saved and deployed');
    await chooseMore(page, 'Edit as XML');
    assert.equal(await source.inputValue(), broken);
    await expectAccessible(page);
    await screenshots(page, 'editor-source');
    await confirm(page, 'Discard this text');
    await source.fill((await source.inputValue()).replace('Pay out', 'Transfer'));
    await confirm(page, 'Apply');

    await shape(page, 'pay-out').getByText('Transfer').waitFor();
    assert.equal(await draftText(page), PROCESS.replace('Pay out', 'Transfer'));
    await switchTo(page, 'approval.form');
    await chooseMore(page, 'Edit as JSON');
    await source.fill('[]');
    await confirm(page, 'Apply');
    await page.getByText('A form is a JSON object').waitFor();
    // Chromium's own report of a syntax error has inline styles.
    page.problems.splice(0, Infinity, ...page.problems.filter((one) => !one.startsWith('Applying inline style')));
  });

  test('should export the diagram as a picture', async () => {
    const page = await skep.edit('expense.bpmn');
    await ready(page);

    const [download] = await Promise.all([page.waitForEvent('download'), chooseMore(page, 'Export as SVG')]);

    assert.equal(download.suggestedFilename(), 'expense.svg');
    assert.match(await readFile(await download.path(), 'utf8'), /<svg .*Pay out/s);
  });

  for (const [width, height, share] of [
    [1366, 650, 0.41],
    [1440, 900, 0.49],
  ])
    test(`should leave room for the diagram beside a panel at ${width} × ${height}`, async (t) => {
      const page = await skep.edit('expense.bpmn', undefined, { width, height });
      await page.getByLabel('Files of the set').waitFor();
      await showPanel(page, 'Run');
      await shape(page, 'pay-out').click();
      await property(page, 'taskDefinitionType').waitFor();

      const [canvas, palette, type, drawer] = await Promise.all(
        ['.bpmn-canvas', '.djs-palette', '[data-entry-id=taskDefinitionType]', '.editor-drawer'].map((one) =>
          page.locator(one).boundingBox(),
        ),
      );

      const bottom = (box) => box.y + box.height;
      t.diagnostic(`The canvas has ${canvas.width} × ${canvas.height} pixels.`);
      assert.ok(canvas.width * canvas.height >= share * width * height, JSON.stringify(canvas));
      assert.ok(bottom(palette) <= bottom(canvas) && bottom(canvas) <= drawer.y);
      assert.ok(bottom(type) <= height && type.x >= drawer.x + drawer.width);
      await barButton(page, 'More').click();
      await expectAccessible(page, { exclude: ['.editor-main'] });
      await screenshots(page, `editor-room-${height}`);
      await page.keyboard.press('Escape');
      await showPanel(page, 'Problems');
      for (const name of ['approval.form', 'limits.dmn']) {
        await switchTo(page, name);
        assert.ok((await page.locator('.editor-main').boundingBox()).height >= height * 0.55, name);
        await screenshots(page, `editor-room-${height}-${name}`);
      }
    });

  test('should bring the navigation and the console’s bar back', async () => {
    const page = await skep.edit('expense.bpmn');
    const isBarShown = async () => (await page.locator('.bar').boundingBox()).y === 0;
    await until(async () => !(await isBarShown()));

    await button(page, 'Settings').focus();
    await until(isBarShown);
    await page.locator('.sidebar-toggle').click();
    await switchTo(page, 'limits.dmn');

    assert.ok(await isBarShown());
    assert.equal(await page.locator('.sidebar.collapsed').count(), 0);
  });

  test('should show the bad news of a closed panel in the bar', async () => {
    const page = await skep.edit(
      'bad.bpmn',
      copy('bad').replace(/<zeebe:taskDefinition[^>]*>/, '<zeebe:taskDefinition type="=1 +" />'),
    );

    await page
      .locator('.editor-bar')
      .getByRole('button', { name: /^Problems: \d/ })
      .click();

    await page.getByRole('tabpanel', { name: 'Problems' }).waitFor();
    await screenshots(page, 'editor-badge');
  });
});

describe('on a cluster', () => {
  const skep = useEditor();

  test('should rename a draft', async () => {
    const page = await skep.edit('old.bpmn', PROCESS);
    await setLabel(page, 'Transfer');

    await chooseMore(page, 'Rename file');
    await renameTo(page, 'new.bpmn');

    await opened(page, 'new.bpmn');
    await hasStatus(page, 'Draft');
    await page.reload();
    await opened(page, 'new.bpmn');
    await draftWith(page, 'Transfer');
  });
});
