// The retry policy, other tools' templates and those of the folder, in the properties panel.
import assert from 'node:assert/strict';
import { rm, symlink } from 'node:fs/promises';
import { test } from 'node:test';
import { deploy, expectAccessible, screenshots, until } from '../support/console.js';
import { choose, difference, draftWith, openGroup, property, shape } from '../support/drawing.js';
import { draftText, useEditor } from '../support/editor.js';
import { CONFIGURED, LINKED } from '../support/templates.js';

const skep = useEditor({ folder: { 'configured.bpmn': CONFIGURED, 'linked.bpmn': LINKED } });

const PLACE = '.camunda/element-templates';

const archive = (version, ...more) => ({
  $schema: 'https://unpkg.com/@camunda/zeebe-element-templates-json-schema/resources/schema.json',
  id: 'org.example.archive',
  version,
  name: 'Archive',
  appliesTo: ['bpmn:ServiceTask'],
  properties: [
    { type: 'Hidden', value: 'archive', binding: { type: 'zeebe:taskDefinition', property: 'type' } },
    ...more,
  ],
});
const input = (name) => ({ label: name, type: 'String', value: 'first', binding: { type: 'zeebe:input', name } });

const panel = (page) => page.locator('.bpmn-properties');
const field = (page, label) => panel(page).getByLabel(label, { exact: true });

/** The ends of the facts that the draft has lost and gained, once it contains `part`. */
async function changes(page, before, part) {
  const { lost, added } = await page.evaluate(difference, [before, await draftWith(page, part)]);
  const ends = (facts) => facts.map((fact) => fact.replace(/^[^ ]*\//, '')).sort();
  return { lost: ends(lost), added: ends(added) };
}

test('should edit a retry policy as a group of properties', async () => {
  const page = await skep.edit('configured.bpmn');
  await shape(page, 'charge').click();
  await openGroup(page, 'Retry policy');

  await field(page, 'Backoff').fill('PT10S');
  await field(page, 'Also do not retry on').last().fill('Stolen');
  await draftWith(page, 'Stolen');
  await field(page, 'Also do not retry on').first().fill('Blocked');

  const { lost, added } = await changes(page, CONFIGURED, 'Blocked');
  assert.deepEqual(lost, ['property @value="Expired"']);
  assert.deepEqual(
    added.filter((fact) => fact.includes('@value')),
    ['Blocked', 'PT10S', 'Stolen'].map((value) => `property @value="${value}"`),
  );
  await expectAccessible(page);
  await screenshots(page, 'retry-policy');
  await deploy(skep.broker, { 'configured.bpmn': await draftText(page) });
  await field(page, 'Backoff').fill('');
  await until(async () => !(await draftText(page)).includes('skep.retry.backoff'));
});

test('should show the settings that an applied template does not bind', async () => {
  const page = await skep.edit('configured.bpmn');
  await shape(page, 'charge').click();

  await choose(page, 'replace', 'Skep: REST');

  await openGroup(page, 'Input mapping');
  const items = (id) =>
    page.locator(`[data-group-id=group-${id}] .bio-properties-panel-collapsible-entry-header-title`);
  await field(page, 'URL').waitFor();
  assert.deepEqual(await items('inputs').allTextContents(), ['net', 'gross']);
  assert.deepEqual(await items('headers').allTextContents(), ['currency']);
  assert.deepEqual(await items('Zeebe__ExtensionProperties').allTextContents(), ['owner']);
  assert.deepEqual((await changes(page, CONFIGURED, 'io.skep.rest')).lost, ['taskDefinition @type="charge"']);
});

test('should edit elements whose templates it does not have, and keep them linked', async () => {
  const page = await skep.edit('linked.bpmn');

  await shape(page, 'call').click();
  await field(page, 'URL').fill('http://localhost/prices');
  assert.equal(await field(page, 'Method').inputValue(), '=verb');
  await draftWith(page, 'prices');
  await expectAccessible(page);
  await screenshots(page, 'other-template');
  await shape(page, 'archive').click();
  await property(page, 'taskDefinitionType').locator('input').fill('store');
  await draftWith(page, '"store"');
  await shape(page, 'retry').click();
  await openGroup(page, 'Retry policy');
  await field(page, 'Do not retry on').fill('Refused');

  assert.deepEqual(await changes(page, LINKED, 'Refused'), {
    lost: ['input @source="http://localhost/rates"', 'property @value="Declined"', 'taskDefinition @type="archive"'],
    added: ['input @source="http://localhost/prices"', 'property @value="Refused"', 'taskDefinition @type="store"'],
  });
  await shape(page, 'late').click();
  await choose(page, 'replace', 'Timer boundary event (non-interrupting)');
  const text = await draftWith(page, 'cancelActivity="false"');
  assert.match(text, /org\.example\.deadline/);
  assert.match(text, /target="url"[^]*target="origin"/);
  await deploy(skep.broker, { 'linked.bpmn': text });
});

test('should follow the templates of the folder, and report the invalid ones', async () => {
  await skep.write(`${PLACE}/team/archive.json`, JSON.stringify(archive(1, input('shelf'))));
  const page = await skep.edit('linked.bpmn');
  await shape(page, 'archive').click();
  await openGroup(page, 'Custom properties');
  assert.equal(await field(page, 'shelf').inputValue(), 'invoices');

  const listener = { type: 'Hidden', value: 'index', binding: { type: 'zeebe:executionListener', eventType: 'start' } };
  const second = { ...archive(2, input('room'), listener), entriesVisible: { executionListeners: false } };
  await skep.write(`${PLACE}/team/archive.json`, JSON.stringify([archive(1, input('shelf')), second]));
  await panel(page).getByText('Update available').click();
  await panel(page).getByRole('button', { name: 'Update', exact: true }).click();

  await field(page, 'room').waitFor();
  assert.deepEqual((await changes(page, LINKED, 'type="index"')).lost, [
    'input @source="invoices"',
    'input @target="shelf"',
    'serviceTask#archive @modelerTemplateVersion="1"',
  ]);

  await skep.write(`${PLACE}/a.json`, '{"id": ');
  await skep.write(
    `${PLACE}/b.json`,
    JSON.stringify({ ...archive(3), properties: [{ binding: { type: 'nothing' } }] }),
  );
  await symlink(skep.pathOf('linked.bpmn'), skep.pathOf(`${PLACE}/c.json`));
  await skep.write(`${PLACE}/d.json`, '[null]');
  const notes = page.getByRole('note');
  await notes.getByText('invalid element templates in 4 files').click();
  assert.match(
    (await notes.getByRole('listitem').allTextContents()).join('\n'),
    /a\.json: It is not valid JSON.*\n.*b\.json: .*"nothing".*\n.*c\.json: .*symbolic links.*\n.*d\.json: .*JSON object/,
  );
  await field(page, 'room').fill('cellar');
  await draftWith(page, 'cellar');
  await expectAccessible(page);
  await screenshots(page, 'folder-templates');

  await rm(skep.pathOf('.camunda'), { recursive: true });
  await panel(page).getByText('Not installed').waitFor();
  await until(async () => !(await notes.filter({ hasText: 'template' }).count()));
});
