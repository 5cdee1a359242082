// The editor on a cluster works on a set of files: a process with its decisions, forms and called processes.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deploy, expectAccessible, picture, screenshots, until } from '../support/console.js';
import { shape } from '../support/drawing.js';
import { barButton, draftText, hasStatus, opened, showPanel, useEditor } from '../support/editor.js';
import { form } from '../support/forms.js';
import { bpmn, part } from '../support/models.js';

const STAGE = 'Stage for a gradual rollout';

const skep = useEditor({ settings: ['--zeebe.broker.cluster.partitionsCount=1'] });

const api = (...call) => skep.broker.api(...call);
const button = (within, name) => within.getByRole('button', { name, exact: true });
const region = (within, name) => within.getByRole('region', { name, exact: true });
const row = (within, name, change) => region(within, name).getByRole('row', { name: change }).waitFor();
const tabs = (page) => page.getByRole('navigation', { name: 'Files of the set' }).getByRole('link');
const hasTabs = (page, ...names) =>
  until(
    async () =>
      String((await tabs(page).allTextContents()).map((one) => one.trim().replace(/\s+/g, ' '))) === String(names),
  );
const contentOf = async (key) =>
  (await fetch(`${new URL(skep.broker.url).origin}/v2/deployed-files/${key}/content`)).text();

/** Finds a discount, and has large orders reviewed. `binding` is added to both references. */
function order(id, { of = id, limit = 800, binding = '' } = {}) {
  const decision = `<zeebe:calledDecision decisionId="${of}-discount" resultVariable="discount" ${binding}/>`;
  const review = `<zeebe:userTask/><zeebe:formDefinition formId="${of}-review" ${binding}/>`;
  return bpmn(
    id,
    id,
    [
      part('start', '', 'startEvent', 200, 100),
      part('rate', 'Find discount', 'businessRuleTask', 330, 100, '', decision),
      { ...part('large', '', 'exclusiveGateway', 460, 100), attributes: 'default="large-end"' },
      part('review', 'Review', 'userTask', 590, 200, '', review),
      part('end', '', 'endEvent', 720, 100),
    ],
    [
      { from: 'start', to: 'rate' },
      { from: 'rate', to: 'large' },
      { from: 'large', to: 'review', condition: `=amount > ${limit}` },
      { from: 'large', to: 'end' },
      { from: 'review', to: 'end' },
    ],
  );
}

const discount = (id, share, tag) => `<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"
    id="${id}-rules" name="Rules" namespace="test">
  <decision id="${id}-discount" name="Discount">
    ${tag ? `<extensionElements><zeebe:versionTag value="${tag}"/></extensionElements>` : ''}
    <decisionTable id="table">
      <input id="in" label="Amount"><inputExpression id="of" typeRef="number"><text>amount</text></inputExpression></input>
      <output id="out" name="share" typeRef="number"/>
      <rule id="all"><inputEntry id="any"><text>-</text></inputEntry><outputEntry id="share"><text>${share}</text></outputEntry></rule>
    </decisionTable>
  </decision>
</definitions>`;

const review = (id, label = 'Remark') =>
  form(`${id}-review`, [{ type: 'textfield', id: 'remark', key: 'remark', label }]);

const filesOf = (id, options) => ({
  [`${id}.bpmn`]: order(id, options),
  [`${id}.dmn`]: discount(id, 0.1),
  [`${id}.form`]: review(id),
});

/** Gives the keys by kind, once the history has the files. */
async function send(files, path = 'deployments') {
  const { deploymentKey, deployments } = await deploy(skep.broker, files, undefined, { path });
  const found = async () => (await api('POST', 'deployed-files/search', { filter: { deploymentKey } })).items;
  await until(async () => (await found()).length === Object.keys(files).length);
  const keyOf = (entity, field) => deployments.find((one) => one[entity])?.[entity][field];
  return {
    deploymentKey,
    process: keyOf('processDefinition', 'processDefinitionKey'),
    decision: keyOf('decisionRequirements', 'decisionRequirementsKey'),
    form: keyOf('form', 'formKey'),
  };
}

async function rolledBack(files) {
  const keys = await send(files, 'releases');
  await api('POST', `releases/${keys.deploymentKey}/promotion`, {});
  await api('POST', `releases/${keys.deploymentKey}/rollback`, {});
  const filter = { deploymentKey: keys.deploymentKey, isWithheld: true };
  await until(async () => (await api('POST', 'deployed-files/search', { filter })).items.length);
  return keys;
}

/** Runs a small order to its end, and gives its discount. */
async function discountOf(processDefinitionId) {
  const request = { processDefinitionId, variables: { amount: 10 }, awaitCompletion: true };
  return (await api('POST', 'process-instances', request)).variables.discount;
}

const edit = (kind, key) => skep.open(`#/editor?${kind}=${key}`, { width: 1366, height: 900 });

async function switchTo(page, name) {
  await tabs(page).filter({ hasText: name }).click();
  await opened(page, name);
}

async function rename(page, name) {
  await shape(page, 'rate').dblclick();
  await page.keyboard.press('Control+a');
  await page.keyboard.type(name);
  await page.keyboard.press('Enter');
  await page.locator('.editor-status[aria-busy="false"]', { hasText: 'Draft' }).waitFor();
}

async function setShare(page, share) {
  const cell = page.locator('tbody td.output-cell:visible');
  await cell.click();
  await cell.locator('.cm-content').fill(share);
  await page.locator('.editor-status[aria-busy="false"]', { hasText: 'Draft' }).waitFor();
}

async function deployDialog(page) {
  await barButton(page, 'Deploy').click();
  return page.getByRole('dialog');
}

/** The release that the page shows, with the text of each member by its file name. */
async function shownRelease(page, state) {
  const heading = page.getByRole('heading', { name: new RegExp(`^Release \\d+ ${state}$`) });
  const [key] = (await heading.textContent()).match(/\d+/);
  const release = await api('GET', `releases/${key}`);
  await until(
    async () => (await api('POST', 'deployed-files/search', { filter: { deploymentKey: key } })).items.length,
  );
  const texts = await Promise.all(release.members.map(async (one) => [one.resourceName, await contentOf(one.key)]));
  return { ...release, texts: Object.fromEntries(texts) };
}

test('should change a process, its decision and its form together, and release what was shown', async () => {
  const { process } = await send(filesOf('order'));
  assert.equal(await discountOf('order'), 0.1);
  const page = await edit('process', process);
  const drafts = {};
  await hasTabs(page, 'order.bpmn', 'order.dmn', 'order.form');

  await rename(page, 'Find rebate');
  drafts['order.bpmn'] = await draftText(page);
  await switchTo(page, 'order.dmn');
  await setShare(page, '0.9');
  drafts['order.dmn'] = await draftText(page);
  await switchTo(page, 'order.form');
  await page.locator('.fjs-element[data-field-type=textfield]').click();
  await page.locator('[data-entry-id=key] input').fill('comment');
  await hasStatus(page, 'Draft based on version 1');
  drafts['order.form'] = await draftText(page);
  await switchTo(page, 'order.bpmn');
  await hasTabs(page, 'order.bpmn Draft', 'order.dmn Draft', 'order.form Draft');

  const changes = [
    ['order.bpmn', /Find discount\s+Find rebate/],
    ['order.dmn', /0\.1\s+0\.9/],
    ['order.form', /remark\s+comment/],
  ];
  const panel = await showPanel(page, 'Changes');
  await panel.getByText('Differ from what new instances get now: order.bpmn, order.dmn, order.form').waitFor();
  for (const [, change] of changes) await panel.getByRole('row', { name: change }).waitFor();
  await expectAccessible(page);
  await screenshots(page, 'editor-set');

  const replaying = page.waitForRequest('**/v2/process-instances/replay');
  await button(panel, 'Replay recent instances').click();
  const replayed = (await replaying).postDataJSON().files;
  assert.deepEqual(Object.fromEntries(replayed.map((one) => [one.name, atob(one.content)])), drafts);
  await page.getByRole('dialog').getByText('1 instance of order').waitFor();
  await button(page.getByRole('dialog'), 'Close').click();

  const dialog = await deployDialog(page);
  for (const [name, change] of changes) await row(dialog, name, change);
  await dialog.getByLabel(STAGE).check();
  await expectAccessible(page);
  await picture(page, 'editor-release', 1240);
  await screenshots(page, 'editor-set-deploy');
  await button(dialog, 'Stage').click();
  const staged = await shownRelease(page, 'Staged');
  assert.deepEqual(staged.texts, drafts);
  assert.ok(staged.members.every((one) => one.isChanged && one.otherVersion.version === 1));
  for (const [name, change] of changes) await row(page, `Changes in ${name}`, change);
  await expectAccessible(page);
  await screenshots(page, 'release-files');
  assert.equal(await discountOf('order'), 0.1);

  await button(page, 'Roll out').click();
  await dialog.getByLabel('Share in %').fill('100');
  await button(dialog, 'Start').click();
  await shownRelease(page, 'Rolling out');
  assert.equal(await discountOf('order'), 0.9);

  await button(page, 'Roll back').click();
  await button(dialog, 'Roll back release').click();
  assert.equal((await shownRelease(page, 'Rolled back')).state, 'ROLLED_BACK');
  assert.equal(await discountOf('order'), 0.1);
});

test('should show a changed decision of an unchanged process, in the dialog and on the rollout page', async () => {
  const { process, decision } = await send(filesOf('same'));
  const page = await edit('decision', decision);
  await setShare(page, '0.9');
  await page.goto(`${skep.broker.url}#/editor?process=${process}`);
  await opened(page, 'same.bpmn');

  const dialog = await deployDialog(page);
  await dialog.getByText('Differs from what new instances get now: same.dmn').waitFor();
  await row(dialog, 'same.dmn', /0\.1\s+0\.9/);
  await dialog.getByText('Unchanged, and not deployed again: same.form').waitFor();
  assert.equal(await dialog.getByText('identical').count(), 0);
  await button(dialog, 'Stage and roll out to 5 %').click();

  const { rollout, texts } = await shownRelease(page, 'Rolling out');
  assert.deepEqual([rollout.percent, Object.keys(texts)], [5, ['same.bpmn', 'same.dmn']]);
  await page.goto(`${skep.broker.url}#/rollout/same`);
  await row(page, 'Changes in same.dmn', /0\.1\s+0\.9/);
  await page.getByText('The BPMN file is the same in both versions.').waitFor();
  assert.equal(await page.getByText('identical').count(), 0);
  await expectAccessible(page);
  await screenshots(page, 'rollout-files');
});

test('should compare with the default version after a rollback, and warn of rolled-back changes', async () => {
  const first = await send(filesOf('back'));
  const second = await rolledBack({ 'back.bpmn': order('back', { limit: 900 }) });
  const page = await edit('process', second.process);
  await rename(page, 'Again');
  await hasTabs(page, 'back.bpmn Rolled back Draft', 'back.dmn', 'back.form');
  const panel = await showPanel(page, 'Changes');
  await panel.getByText('Version 1, default and the draft.').waitFor();
  await panel.getByRole('row', { name: /amount > 800\s+=amount > 900/ }).waitFor();

  const dialog = await deployDialog(page);
  await dialog
    .locator('.problem', { hasText: 'version 2, which was rolled back. This releases its changes again' })
    .waitFor();
  await row(dialog, 'back.bpmn', /amount > 800\s+=amount > 900/);
  await button(dialog, 'Stage anyway').waitFor();
  await expectAccessible(page);
  await screenshots(page, 'editor-set-rolled-back');
  await dialog.getByLabel(STAGE).uncheck();
  await button(dialog, 'Deploy anyway').waitFor();
  await button(dialog, 'Cancel').click();

  await page.goto(`${skep.broker.url}#/editor?process=${first.process}`);
  await hasStatus(page, 'Version 1');
  await rename(page, 'Only a label');
  await deployDialog(page);
  await row(dialog, 'back.bpmn', /Find discount\s+Only a label/);
  assert.equal(await dialog.getByRole('row', { name: /amount/ }).count(), 0);
  await dialog.getByText('The default version of back is 1. Version 2 is rolled back.').waitFor();
  assert.equal(await dialog.locator('.problem').count(), 0);
  await button(dialog, 'Deploy').click();
  await hasStatus(page, 'Version 3');
  assert.match(await draftText(page), /amount (>|&gt;) 800/);
});

test('should mark a rolled-back decision, and say that its deployment is ignored', async () => {
  await send(filesOf('kept'));
  const { decision, deploymentKey } = await rolledBack({ 'kept.dmn': discount('kept', 0.9) });
  const page = await edit('decision', decision);
  await hasTabs(page, 'kept.dmn Rolled back', 'kept.bpmn', 'kept.form');
  const versions = (await showPanel(page, 'Changes')).getByLabel('Compare with');
  await versions.getByRole('option', { name: 'Version 2, rolled back' }).waitFor({ state: 'attached' });

  const dialog = await deployDialog(page);
  await dialog.getByText('The default version of kept-rules is 1.').waitFor();
  await dialog.getByText(`It belongs to release ${deploymentKey}, so a plain deployment does not`).waitFor();
  await dialog.getByLabel(STAGE).uncheck();
  await button(dialog, 'Deploy anyway').click();

  await page.getByRole('dialog', { name: 'Not deployed' }).getByText('has changed nothing').waitFor();
  assert.equal(await discountOf('kept'), 0.1);
});

test('should keep the decision of a staged version in a run and in the next release, unless it is left out', async () => {
  await send(filesOf('next'));
  const { process } = await send({ 'next.bpmn': order('next'), 'next.dmn': discount('next', 0.9) }, 'releases');
  const page = await edit('process', process);
  await rename(page, 'Find rebate');
  await hasTabs(page, 'next.bpmn Staged Draft', 'next.dmn Staged', 'next.form');
  const running = page.waitForRequest('**/v2/drafts/run');
  await button(await showPanel(page, 'Run'), 'Start').click();
  const sent = (await running).postDataJSON().files.find((one) => one.name === 'next.dmn');
  assert.equal(atob(sent.content), discount('next', 0.9));

  const dialog = await deployDialog(page);
  await row(dialog, 'next.dmn', /0\.1\s+0\.9/);
  await dialog.getByRole('checkbox', { name: 'next.dmn' }).uncheck();
  await dialog.getByText('Differs from what new instances get now: next.bpmn').waitFor();
  await hasTabs(page, 'next.bpmn Staged Draft', 'next.dmn', 'next.form');
  await dialog.getByRole('checkbox', { name: 'next.dmn' }).check();
  await row(dialog, 'next.dmn', /0\.1\s+0\.9/);
  await button(dialog, 'Stage').click();

  assert.equal((await shownRelease(page, 'Staged')).texts['next.dmn'], discount('next', 0.9));
});

test('should check, run, replay and deploy a process with the files that are bound to its deployment', async () => {
  const { process } = await send(filesOf('bound', { binding: 'bindingType="deployment"' }));
  await discountOf('bound');
  const page = await edit('process', process);
  await rename(page, 'Find rebate');

  await (await showPanel(page, 'Problems')).getByText('No problems found.').waitFor();
  const running = page.waitForResponse('**/v2/drafts/run');
  await button(await showPanel(page, 'Run'), 'Start').click();
  assert.equal((await running).status(), 200);
  await button(await showPanel(page, 'Changes'), 'Replay recent instances').click();
  await page.getByRole('dialog').getByText('1 instance of bound').waitFor();
  await button(page.getByRole('dialog'), 'Close').click();
  await button(await deployDialog(page), 'Deploy').click();

  await page.getByText('bound.bpmn, bound.dmn, bound.form deployed').waitFor();
  assert.equal(await discountOf('bound'), 0.1);
});

test('should show both what a bound file undoes and what its default version would change', async () => {
  const { process } = await send(filesOf('tied', { binding: 'bindingType="deployment"' }));
  await send({ 'tied.dmn': discount('tied', 0.5) });
  const dialog = await deployDialog(await edit('process', process));

  await dialog.getByText(/default version of tied-rules is 2.* This is version 1, and may undo its changes/).waitFor();
  await row(dialog, 'tied.dmn', /0\.5\s+0\.1/);
  await dialog.getByRole('checkbox', { name: 'tied.dmn' }).uncheck();

  await dialog.getByText('New instances of tied are bound to version 1.').waitFor();
  await row(dialog, 'tied.dmn', /0\.1\s+0\.5/);
});

test('should replay and stage a decision with the processes that call it', async () => {
  const { decision } = await send(filesOf('alone'));
  await send({
    ...filesOf('alone'),
    'pinned.bpmn': order('pinned', { of: 'alone', binding: 'bindingType="deployment"' }),
  });
  await send({ 'second.bpmn': order('second', { of: 'alone' }), 'stranger.bpmn': order('alone-discount-not') });
  await discountOf('alone');
  const page = await edit('decision', decision);
  await setShare(page, '0.9');

  const panel = await showPanel(page, 'Changes');
  await panel.getByText('Keeps the version that was deployed with it').waitFor();
  await button(panel, 'Replay recent instances').click();
  const dialog = page.getByRole('dialog');
  assert.deepEqual((await dialog.getByLabel('Instances of').getByRole('option').allTextContents()).sort(), [
    'alone',
    'second',
  ]);
  await dialog.getByLabel('Instances of').selectOption('alone');
  await dialog.getByText('1 instance of alone').waitFor();
  await button(dialog, 'Close').click();
  await deployDialog(page);
  await dialog.getByLabel(STAGE).check();
  await button(dialog, 'Stage').click();

  assert.deepEqual(Object.keys((await shownRelease(page, 'Staged')).texts), ['alone.dmn']);
  assert.equal(await discountOf('alone'), 0.1);
});

test('should open called processes and tagged versions, and not deploy them unchanged', async () => {
  const tagged = JSON.stringify({ ...JSON.parse(review('child')), versionTag: 'old' });
  await send({ 'child.dmn': discount('child', 0.2, 'old'), 'child.form': tagged });
  const call = part('rate', 'Call', 'callActivity', 330, 100, '', '<zeebe:calledElement processId="child"/>');
  const parent = bpmn(
    'parent',
    'parent',
    [part('start', '', 'startEvent', 200, 100), call],
    [{ from: 'start', to: 'rate' }],
  );
  await send(filesOf('child', { binding: 'bindingType="versionTag" versionTag="old"' }));
  const page = await edit('process', (await send({ 'parent.bpmn': parent })).process);

  await hasTabs(page, 'parent.bpmn', 'child.bpmn', 'child.dmn', 'child.form');
  await switchTo(page, 'child.dmn');
  assert.equal(await draftText(page), discount('child', 0.2, 'old'));

  const dialog = await deployDialog(page);
  await dialog.getByText('No file differs from what new instances get now.').waitFor();
  await dialog.getByText('Unchanged, and not deployed again: child.bpmn, child.dmn, child.form').waitFor();
});

test('should neither replay nor deploy a draft that is left out', async () => {
  const page = await edit('process', (await send(filesOf('part'))).process);
  await switchTo(page, 'part.dmn');
  await setShare(page, '0.9');
  await switchTo(page, 'part.bpmn');
  await rename(page, 'Find rebate');
  const panel = await showPanel(page, 'Changes');

  await panel.getByRole('checkbox', { name: 'part.dmn' }).uncheck();

  await hasTabs(page, 'part.bpmn Draft', 'part.dmn', 'part.form');
  const replaying = page.waitForRequest('**/v2/process-instances/replay');
  await button(panel, 'Replay recent instances').click();
  assert.deepEqual(
    (await replaying).postDataJSON().files.map((one) => one.name),
    ['part.bpmn'],
  );
  await button(page.getByRole('dialog'), 'Close').click();
  const dialog = await deployDialog(page);
  await dialog.getByText('Left out.').waitFor();
  await button(dialog, 'Deploy').click();
  await hasStatus(page, 'Version 2');
  assert.equal(await discountOf('part'), 0.1);
  await hasTabs(page, 'part.bpmn', 'part.dmn Draft', 'part.form');
});

test('should open files that have the same name, and stage the other resources of a release again', async () => {
  await send(filesOf('script'));
  await send({ 'rules.dmn': discount('twin', 0.1) });
  await send({ 'rules.dmn': discount('script', 0.1) });
  const twin = '<zeebe:calledDecision decisionId="twin-discount" resultVariable="twin"/>';
  const both = order('script').replace(
    /userTask id="review"([^>]*>)[^]*?<\/bpmn:userTask/,
    `businessRuleTask id="review"$1<bpmn:extensionElements>${twin}</bpmn:extensionElements></bpmn:businessRuleTask`,
  );
  const { process } = await send({ 'script.bpmn': both, 'prompt.txt': 'Be brief.' }, 'releases');
  const page = await edit('process', process);
  await rename(page, 'Find rebate');
  await hasTabs(page, 'script.bpmn Staged Draft', 'rules.dmn', 'rules.dmn');
  await (await showPanel(page, 'Problems')).getByText('No problems found.').waitFor();

  const dialog = await deployDialog(page);
  await dialog.getByText('as they were: prompt.txt (version 1)').waitFor();
  await button(dialog, 'Stage').click();

  assert.equal((await shownRelease(page, 'Staged')).texts['prompt.txt'], 'Be brief.');
});

/** Its gateway reads the remark of its form. */
const reading = (id) => ({
  [`${id}.bpmn`]: bpmn(
    id,
    id,
    [
      part('start', '', 'startEvent', 200, 100),
      part(
        'rate',
        'Review',
        'userTask',
        330,
        100,
        '',
        `<zeebe:userTask/><zeebe:formDefinition formId="${id}-review"/>`,
      ),
      { ...part('fine', 'Fine?', 'exclusiveGateway', 460, 100), attributes: 'default="fine-no"' },
      part('yes', '', 'endEvent', 590, 100),
      part('no', '', 'endEvent', 590, 200),
    ],
    [
      { from: 'start', to: 'rate' },
      { from: 'rate', to: 'fine' },
      { from: 'fine', to: 'yes', condition: '=remark = "ok"' },
      { from: 'fine', to: 'no' },
    ],
  ),
  [`${id}.form`]: form(`${id}-review`, [{ type: 'textfield', id: 'field', key: 'remark', label: 'Remark' }]),
});

test('should warn of a renamed form field before it is released', async () => {
  const page = await edit('form', (await send(reading('renamed'))).form);
  await page.locator('.fjs-element[data-field-type=textfield]').click();
  await page.locator('[data-entry-id=key] input').fill('comment');
  await hasStatus(page, 'Draft based on version 1');

  const dialog = await deployDialog(page);

  await region(dialog, 'New problems')
    .getByText(/renamed.bpmn: .*reads 'remark'/)
    .waitFor();
  await button(dialog, 'Deploy anyway').waitFor();
  assert.equal(await button(dialog, 'Stage and roll out to 5 %').count(), 0);
  await expectAccessible(page);
  await screenshots(page, 'editor-set-problems');
});

test('should not count a problem of the default version as new, and still show it after a discard', async () => {
  const page = await edit('process', (await send({ 'known.bpmn': order('known') })).process);
  await rename(page, 'Look');
  const dialog = await deployDialog(page);
  await button(dialog, 'Stage and roll out to 5 %').click({ trial: true });
  assert.equal(await region(dialog, 'New problems').count(), 0);
  await button(dialog, 'Cancel').click();
  const panel = await showPanel(page, 'Problems');
  await panel.getByRole('button', { name: /Look The decision .* is not deployed/ }).waitFor();

  await barButton(page, 'Discard').click();
  await button(dialog, 'Discard').click();

  await panel.getByRole('button', { name: /Find discount The decision .* is not deployed/ }).waitFor();
});

test('should show the errors and changes of the other files while an unchanged one is open', async () => {
  const page = await edit('process', (await send(filesOf('other'))).process);
  await switchTo(page, 'other.dmn');
  await setShare(page, '1 +');
  await switchTo(page, 'other.bpmn');

  await (await showPanel(page, 'Problems')).getByRole('button', { name: /Error other.dmn/ }).waitFor();
  const panel = await showPanel(page, 'Changes');
  await panel.getByText('other.bpmn is unchanged.').waitFor();
  assert.equal(await panel.getByText('identical').count(), 0);
});

test('should stay in the set when the draft of one of its files is discarded', async () => {
  const page = await edit('process', (await send(filesOf('stay'))).process);
  await switchTo(page, 'stay.dmn');
  await setShare(page, '0.9');
  await switchTo(page, 'stay.bpmn');
  await hasTabs(page, 'stay.bpmn', 'stay.dmn Draft', 'stay.form');
  await switchTo(page, 'stay.dmn');

  await barButton(page, 'Discard').click();
  await button(page.getByRole('dialog'), 'Discard').click();

  await hasStatus(page, 'Version 1');
  await hasTabs(page, 'stay.bpmn', 'stay.dmn', 'stay.form');
});

test('should release a decision without the first file, which someone else has replaced', async () => {
  const page = await edit('process', (await send(filesOf('late'))).process);
  await switchTo(page, 'late.dmn');
  await setShare(page, '0.9');
  await send({ 'late.bpmn': order('late', { limit: 700 }) });
  const dialog = await deployDialog(page);
  await dialog.getByText('This is version 1, and may undo its changes.').waitFor();

  await dialog.getByRole('checkbox', { name: 'late.bpmn' }).uncheck();

  await dialog.getByText('Unchanged, and not deployed again: late.bpmn, late.form').waitFor();
  await button(dialog, 'Stage and roll out to 5 %').click();
  assert.deepEqual(Object.keys((await shownRelease(page, 'Rolling out')).texts), ['late.dmn']);
});
