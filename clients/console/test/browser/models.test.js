// Draws every BPMN file with a diagram that is in the folder MODELS, at any depth. Without MODELS nothing is done.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { deploy, useConsole } from '../support/console.js';
import { decodeXml } from '../support/models.js';

const folder = process.env.MODELS;
const skep = folder && useConsole();

/** The ids of the activities, events and gateways that have a shape, by process; null if it is no XML. */
function shapesIn(xml) {
  const file = new DOMParser().parseFromString(xml, 'text/xml');
  if (file.querySelector('parsererror')) return null;
  const all = (name, within = file) => [...within.getElementsByTagNameNS('*', name)];
  const drawn = new Set(all('BPMNShape').map((one) => one.getAttribute('bpmnElement')?.replace(/^.*:/, '')));
  const isShown = (one) =>
    drawn.has(one.id) && /(Event|Task|Gateway|ubProcess|callActivity|^task)$/.test(one.localName);
  return all('process').map((one) => [one.id, [...one.children].filter(isShown).map(({ id }) => id)]);
}

/** The labels that have a line break within a word, with a slash for each line break. */
function brokenLabels(diagram) {
  const words = (text) => text.split(/[\s\u00AD-]+/).filter(Boolean);
  return [...diagram.querySelectorAll('.diagram-element')].flatMap((element) => {
    const label =
      diagram.querySelector(`[data-element-id="${CSS.escape(element.dataset.elementId)}_label"]`) ?? element;
    const lines = [...label.querySelectorAll(':scope > .djs-visual tspan')].map((one) => one.textContent);
    return words(lines.join(' ')).length > words(element.ariaLabel).length ? lines.join('/') : [];
  });
}

test('should draw every model that has a diagram', { skip: !folder && 'MODELS names no folder' }, async (context) => {
  const names = readdirSync(folder, { recursive: true }).filter((name) => name.endsWith('.bpmn'));
  const page = await skep.open('#/instance/0');
  const parser = await skep.open(null);
  // No instance of such a model need start. A made-up one leads to each definition.
  const instances = new Map();
  await page.route(/\/v2\/process-instances\/\d{1,6}$/, (route) =>
    route.fulfill({ json: instances.get(route.request().url().split('/').at(-1)), status: instances.size ? 200 : 404 }),
  );
  const faults = [];
  const drawn = { deployed: new Set(), refused: new Set(), processes: 0 };

  for (const name of names.sort()) {
    const bytes = readFileSync(join(folder, name));
    const xml = decodeXml(bytes);
    const shapes = await parser.evaluate(shapesIn, xml);
    const processes = shapes?.filter(([, ids]) => ids.length) ?? [];
    if (!processes.length) {
      context.diagnostic(`${name} ${shapes ? 'has no diagram' : 'is no well-formed XML'}`);
      continue;
    }
    const { deployments } = await deploy(skep.broker, { 'model.bpmn': bytes }).catch((error) => {
      assert.match(error.message, /: 400 /);
      return { deployments: [] };
    });
    const keys = new Map(
      deployments.map(({ processDefinition: one }) => [one.processDefinitionId, one.processDefinitionKey]),
    );
    for (const [id, ids] of processes) {
      const key = String(instances.size + 1);
      // A process that is not executable is in the file of those that are.
      const definitionKey = keys.get(id) ?? [...keys.values()][0] ?? key;
      if (!keys.size)
        await page.route(`**/v2/process-definitions/${key}/xml`, (route) => route.fulfill({ body: xml }), { times: 1 });
      instances.set(key, {
        processInstanceKey: key,
        processDefinitionKey: definitionKey,
        processDefinitionId: id,
        processDefinitionName: `${name} ${id}`,
        state: 'COMPLETED',
        tags: [],
      });
      await page.evaluate((hash) => (location.hash = hash), `#/instance/${key}`);
      const outcome = page
        .locator('.page', { hasText: `${name} ${id}` })
        .locator('.instance-diagram > :not([aria-busy=true])')
        .first();
      const missing = await outcome.evaluate(
        (one, wanted) =>
          one.matches('.diagram')
            ? wanted.filter(
                (each) => !one.querySelector(`[data-element-id="${CSS.escape(each)}"]`)?.getBoundingClientRect().width,
              )
            : one.textContent,
        ids,
      );
      if (missing.includes('only inside another one')) {
        context.diagnostic(`${name} has the process ${id} only inside another one`);
        continue;
      }
      const broken = await outcome.evaluate(brokenLabels);
      if (broken.length) context.diagnostic(`${name} has labels with a broken word: ${broken.join('; ')}`);
      faults.push(...[missing, page.problems.splice(0)].flat().map((fault) => `${name}, process ${id}: ${fault}`));
      drawn.processes++;
      drawn[keys.size ? 'deployed' : 'refused'].add(name);
    }
    if (!drawn.deployed.has(name) && !drawn.refused.has(name)) faults.push(`Nothing of ${name} is drawn`);
  }

  assert.deepEqual(faults, []);
  assert.ok(drawn.processes > 0, `Expected models with a diagram in ${folder}, but there are none`);
  context.diagnostic(
    `Of ${names.length} files, ${drawn.deployed.size} were deployed and drawn, and ${drawn.refused.size} refused and drawn, with ${drawn.processes} processes`,
  );
});
