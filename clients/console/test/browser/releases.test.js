// Staging, rolling out, promoting and rolling back a deployment as a whole.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deploy, expectAccessible, screenshots, until, useConsole } from '../support/console.js';
import { barButton } from '../support/editor.js';
import { bpmn, part } from '../support/models.js';

const STAGE = 'Stage for a gradual rollout';

const skep = useConsole({ users: { ada: 'operate', lou: 'look' } });

const api = (...call) => skep.broker.api(...call);
const open = (address, user = 'ada') => skep.open(address, { user, width: 1366, height: 768 });
const visit = (page, address) => page.goto(skep.broker.url + address);
const button = (within, name) => within.getByRole('button', { name, exact: true });
const heading = (page, key, state) => page.getByRole('heading', { name: `Release ${key} ${state}` }).waitFor();
const total = async (filter) => (await api('POST', 'process-instances/search', { filter })).page.totalItems;
const stage = async (files) =>
  (await deploy(skep.broker, files, undefined, { path: 'releases' })).release.deploymentKey;

/** A process whose steps are given as `[name, type, extension]`. */
function chain(id, ...steps) {
  const parts = [['Start', 'startEvent'], ...steps, ['Done', 'endEvent']].map(([name, type, extension], at) =>
    part(`step${at}`, name, type, 100 + 150 * at, 100, '', extension),
  );
  return bpmn(
    id,
    id,
    parts,
    parts.slice(1).map(({ id: to }, at) => ({ from: parts[at].id, to })),
  );
}
const job = (name) => [name, 'serviceTask', '<zeebe:taskDefinition type="work"/>'];
const calling = (name, id) => [name, 'callActivity', `<zeebe:calledElement processId="${id}"/>`];
const deciding = (id) => [
  'Decide',
  'businessRuleTask',
  `<zeebe:calledDecision decisionId="${id}" resultVariable="x"/>`,
];
const dmn = (id, result) => `<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="${id}-rules" name="Rules" namespace="test">
  <decision id="${id}" name="${id}"><literalExpression><text>${result}</text></literalExpression></decision>
</definitions>`;

async function start(processDefinitionId, count) {
  for (let at = 0; at < count; at++) await api('POST', 'process-instances', { processDefinitionId });
}

async function upload(page, files, label = 'Deploy files') {
  await until(async () => !(await page.getByLabel(label).inputValue()));
  await page
    .getByLabel(label)
    .setInputFiles(
      Object.entries(files).map(([name, text]) => ({ name, mimeType: 'text/xml', buffer: Buffer.from(text) })),
    );
}

/** Stages files on the Processes page, and gives the key of the release that it leads to. */
async function stageInConsole(page, files) {
  await visit(page, '#/processes');
  await page.getByLabel(STAGE).check();
  await upload(page, files, 'Stage files');
  await page.waitForURL(/#\/release\/\d+$/);
  return page.url().split('/').at(-1);
}

/** Waits until the table of members equals the API's release, and gives that release. */
const expectMembers = (page, key) =>
  until(async () => {
    const release = await api('GET', `releases/${key}`);
    const rows = await page.getByRole('region', { name: 'Members' }).locator('tbody tr').allInnerTexts();
    const expected = release.members.map(
      ({ id, type, version, isDefault, isChanged, otherVersion, rollout, ...rest }) =>
        [
          type === 'PROCESS' ? id : `${id} (${rest.resourceName})`,
          type === 'PROCESS' ? 'Process' : 'Decisions',
          isDefault ? `${version} Default` : version,
          `${isChanged ? 'Differs from' : 'Same as'} version ${otherVersion.version}`,
          ...(rollout ? [rollout.instances, rollout.withIncidents] : []),
        ].join(' '),
    );
    assert.deepEqual(
      rows.map((row) => row.trim().replace(/\s+/g, ' ')),
      expected,
    );
    return release;
  });

test('should stage, roll out, promote and roll back a process, a called process and a decision', async () => {
  const files = (word, fee) => ({
    'order.bpmn': chain('order', deciding('fee'), calling(`Ship ${word}`, 'shipping')),
    'shipping.bpmn': chain('shipping', job(`Pack ${word}`)),
    'fee.dmn': dmn('fee', fee),
    'archive.bpmn': chain('archive', job('File')),
  });
  await deploy(skep.broker, files('slowly', 5));
  const page = await open('#/processes');
  const dialog = page.getByRole('dialog');
  const key = await stageInConsole(page, files('quickly', 7));
  await heading(page, key, 'Staged');
  assert.equal((await expectMembers(page, key)).members.length, 4);

  await page.getByRole('region', { name: 'Members' }).getByRole('link', { name: 'shipping' }).click();
  await page.getByRole('link', { name: 'Open the release of version 2' }).waitFor();
  assert.equal(await button(page, 'Promote').count(), 0);
  await page.getByRole('link', { name: 'Open the release of version 2' }).click();

  await button(page, 'Roll out').click();
  await page.getByRole('dialog', { name: `Roll out release ${key}` }).waitFor();
  await dialog.getByLabel('Share in %').fill('50');
  await dialog.getByLabel('Guard').check();
  await button(dialog, 'Start').click();
  await heading(page, key, 'Rolling out');
  await page.getByText('This release gets 50 % of the new instances.').waitFor();
  await start('order', 12);
  await until(async () => (await total({ processDefinitionId: 'shipping' })) === 12);
  const chosen = await total({ processDefinitionId: 'order', processDefinitionVersion: 2 });
  assert.ok(chosen > 1 && chosen < 11, String(chosen));
  const comparison = page.getByRole('region', { name: 'Comparison' });
  const tab = (name) => page.getByRole('navigation', { name: 'Processes' }).getByRole('link', { name });
  await page
    .getByRole('region', { name: /^Changes in .*dmn/ })
    .getByRole('row', { name: /5 7/ })
    .waitFor();
  for (const [id, change] of [
    ['shipping', /Pack slowly Pack quickly/],
    ['order', /Ship slowly Ship quickly/],
  ]) {
    await tab(id).click();
    await page.getByRole('row', { name: change }).waitFor();
    await comparison.getByRole('row', { name: `Instances ${12 - chosen} ${chosen}` }).waitFor();
  }
  const { rollout } = await expectMembers(page, key);
  assert.deepEqual([rollout.percent, rollout.guard.minInstances], [50, 20]);
  await expectAccessible(page);
  await screenshots(page, 'release');

  await page.getByRole('link', { name: 'Releases' }).click();
  await page.getByRole('row', { name: new RegExp(`${key} Rolling out .*fee-rules 50 %`) }).waitFor();
  await expectAccessible(page);
  await screenshots(page, 'releases');
  await page.getByRole('link', { name: key }).click();

  await button(page, 'Promote').click();
  await page.getByRole('dialog', { name: `Promote release ${key}` }).waitFor();
  assert.deepEqual((await dialog.getByRole('listitem').allInnerTexts()).sort(), [
    '1 unchanged member',
    'Decisions fee-rules: version 2 instead of version 1',
    'Process order: version 2 instead of version 1',
    'Process shipping: version 2 instead of version 1',
  ]);
  await screenshots(page, 'release-promote');
  await button(dialog, 'Promote release').click();
  await dialog.getByText(`order: ${12 - chosen} instances still run in version 1.`).waitFor();
  await screenshots(page, 'release-offer');
  await button(dialog, 'Migrate shipping').click();
  await button(dialog, 'Dry run').click();
  await dialog.getByText(`the operation would succeed for ${12 - chosen} of`).waitFor();
  await button(dialog, 'Continue').click();
  await button(dialog, `Migrate ${12 - chosen} instances`).click();
  await until(async () => (await total({ processDefinitionId: 'shipping', processDefinitionVersion: 2 })) === 12);
  await heading(page, key, 'Released');
  assert.equal((await expectMembers(page, key)).state, 'RELEASED');

  await button(page, 'Roll back').click();
  await dialog.getByText('Decisions fee-rules: from version 2 back to version 1').waitFor();
  await button(dialog, 'Roll back release').click();
  await dialog.getByText('shipping: 12 instances still run in version 2.').waitFor();
  await button(dialog, 'Close').click();
  await heading(page, key, 'Rolled back');
  assert.equal((await expectMembers(page, key)).state, 'ROLLED_BACK');
  await button(page, 'Migrate running instances').click();
  await dialog.getByText(`order: ${chosen} instances still run in version 2.`).waitFor();
  await button(dialog, 'Close').click();

  await visit(page, '#/audit');
  for (const action of ['Roll out', 'Promote', 'Roll back'])
    await page
      .getByRole('row', { name: `${action} release` })
      .getByRole('link', { name: `release ${key}` })
      .waitFor();
  const looking = await open(`#/release/${key}`, 'lou');
  for (const name of ['Roll back', 'Roll out', 'Promote'])
    assert.match(await button(looking, name).getAttribute('title'), /role “operate”/, name);
});

test('should show a stopped release once, also if it has only a decision', async () => {
  await deploy(skep.broker, { 'loan.bpmn': chain('loan', deciding('risk')), 'risk.dmn': dmn('risk', 1) });
  const pair = (result) => ({
    'left.bpmn': chain('left', deciding('side')),
    'right.bpmn': chain('right', job('Wait')),
    'side.dmn': dmn('side', result),
  });
  await deploy(skep.broker, pair(1));
  const page = await open('#/processes');
  const keys = [
    await stageInConsole(page, { 'risk.dmn': dmn('risk', 'assert(1, false)') }),
    await stage(pair('assert(1, false)')),
  ];
  for (const key of keys)
    await api('PATCH', `releases/${key}/rollout`, { percent: 100, guard: { maxIncidentPercent: 10, minInstances: 3 } });
  await visit(page, '#/');
  await page.getByRole('row', { name: `Rolling out risk-rules Release ${keys[0]} gets 100 %` }).waitFor();
  assert.equal(await page.getByRole('row', { name: /^Rolling out/ }).count(), 2);

  const stops = await until(async () => {
    await Promise.all([start('loan', 1), start('left', 1)]);
    const all = await Promise.all(keys.map(async (key) => (await api('GET', `releases/${key}`)).rollout.guardStop));
    return all.every(Boolean) && all;
  });
  const alert = (key) => page.getByRole('alert').filter({ hasText: `The rollout of release ${key} was stopped` });
  for (const [at, key] of keys.entries()) await alert(key).getByText(stops[at].message).waitFor();
  assert.equal(await page.getByRole('alert').count(), 2);

  await alert(keys[0]).getByRole('link', { name: 'Review and confirm' }).click();
  await heading(page, keys[0], 'Stopped by guard');
  assert.equal(await button(page, 'Promote').getAttribute('title'), 'Confirm the rollback first.');
  const { rollout } = await expectMembers(page, keys[0]);
  await page.getByText(`${rollout.instances} instances, of which ${rollout.withIncidents} had an incident`).waitFor();
  await screenshots(page, 'release-stopped');
  await button(page, 'Confirm rollback').click();
  await heading(page, keys[0], 'Rolled back');
});

test('should not show a deployment that was ignored or staged instead as a success', async () => {
  const file = (name) => ({ 'claim.bpmn': chain('claim', job(name)) });
  await deploy(skep.broker, file('Pay'));
  const key = await stage(file('Pay twice'));
  const page = await open('#/processes');
  const dialog = page.getByRole('dialog');

  await upload(page, file('Pay twice'));
  await page.getByText('Not deployed: claim.bpmn').waitFor();
  await page.getByText(`belongs to release ${key}, which is staged`).waitFor();
  await screenshots(page, 'release-ignored');
  await page.getByRole('link', { name: `Open release ${key}` }).click();

  const { members } = await expectMembers(page, key);
  await visit(page, `#/editor?process=${members[0].key}`);
  await barButton(page, 'Deploy').click();
  await dialog.getByText('so a plain deployment does not make it the default').waitFor();
  await dialog.getByLabel(STAGE).uncheck();
  await button(dialog, 'Deploy anyway').click();
  await page
    .getByRole('dialog', { name: 'Not deployed' })
    .getByRole('link', { name: `Open release ${key}` })
    .click();
  await heading(page, key, 'Staged');

  await visit(page, '#/rollout/claim');
  await button(page, 'Stage all deployments').click();
  await button(page, 'Remove policy').waitFor();
  assert.equal((await api('GET', 'staging-policies')).items[0].processDefinitionId, 'claim');
  await visit(page, '#/processes');
  await upload(page, file('Pay later'));
  await page.getByText('Staged instead of deployed: claim.bpmn').waitFor();
  await page.getByText("because process 'claim' has a staging policy").waitFor();
  await page.getByRole('link', { name: /^Open release/ }).click();
  await page.getByRole('row', { name: 'claim Process 3 Differs from version 1' }).waitFor();

  await visit(page, '#/rollout/claim');
  await button(page, 'Remove policy').click();
  await button(page, 'Stage all deployments').waitFor();
  assert.deepEqual((await api('GET', 'staging-policies')).items, []);
  await visit(page, '#/audit');
  for (const name of ['Ignore deployment', 'Stage deployment instead', 'Add staging policy', 'Remove staging policy'])
    await page.getByRole('row', { name }).first().waitFor();
  await screenshots(page, 'release-audit');
});

test('should warn before a deletion or a deployment ends a rollout, and roll back a plain deployment', async () => {
  await deploy(skep.broker, { 'tax.dmn': dmn('tax', 1) });
  const key = await stage({ 'tax.dmn': dmn('tax', 2) });
  await api('PATCH', `releases/${key}/rollout`, { percent: 5 });
  const page = await open('#/processes?show=decisions');
  const dialog = page.getByRole('dialog');
  await button(page.getByRole('row', { name: /tax-rules/ }), '1 other version').click();
  await button(page.locator('tr.other-version'), 'Delete').click();
  for (const text of [`This ends the rollout of release ${key}.`, 'loses its protection', 'becomes incomplete'])
    await dialog.getByText(text).waitFor();
  await screenshots(page, 'release-delete');
  await button(dialog, 'Cancel').click();

  await upload(page, { 'tax.dmn': dmn('tax', 3) });
  await dialog.getByText(`tax-rules gets all new instances, and ends the rollout of release ${key}.`).waitFor();
  await button(dialog, 'Deploy anyway').click();
  await page.getByText(new RegExp(`^The deployment has ended the rollout of release ${key}`)).waitFor();

  const { deploymentKey } = await deploy(skep.broker, { 'tax.dmn': dmn('tax', 4) });
  await page.getByRole('link', { name: 'Releases' }).click();
  await page.getByLabel('Deployment key').fill(deploymentKey);
  await button(page, 'Open deployment').click();
  await button(page, 'Roll back').click();
  await dialog.getByText('from version 4 back to version 3').waitFor();
  await button(dialog, 'Roll back release').click();
  await heading(page, deploymentKey, 'Rolled back');
  assert.equal((await api('POST', 'decision-definitions/evaluation', { decisionDefinitionId: 'tax' })).output, '3');

  await visit(page, '#/release/1');
  await page.getByText('No deployment with this key has versions').waitFor();
});
