// The data and the addresses for review.test.js.
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { deploy } from './broker.js';
import { pricing } from './decisions.js';
import { fillWithDemo } from './demo.js';
import { CLAIM } from './models.js';

const INSTANCES_EACH = 3;
const OF_CLAIMS = 'process=travel-claim&period=1h';

export const PINS = [
  ['Claims by cover', 'instances', `${OF_CLAIMS}&group=covered`],
  ['Where claims wait', 'heat', `${OF_CLAIMS}&heat=waiting`],
  ['Durations by cover', 'groups', `${OF_CLAIMS}&group=covered`],
  ['Incidents', 'incidents', 'period=1h'],
].map(([title, chart, query], id) => ({ id, title, chart, query }));

/** Published files may be written for other engines, or need variables. */
function unlessRejected(error) {
  if (!/: 4\d\d /.test(error.message)) throw error;
  return { deployments: [] };
}

/** The demo, and each model, decision and form below `folder` that the broker accepts, with a few instances. */
export async function fillForReview(broker, folder) {
  const post = (path, body) => broker.api('POST', path, body);
  await fillWithDemo(broker);
  const files = [
    ['pricing.dmn', pricing()],
    ...(folder ? readdirSync(folder, { recursive: true }) : [])
      .filter((name) => /\.(bpmn|dmn|form)$/.test(name))
      .sort()
      .map((name) => [basename(name), readFileSync(join(folder, name))]),
  ];
  for (const [name, content] of files) {
    const { deployments } = await deploy(broker, { [name]: content }).catch(unlessRejected);
    for (const { processDefinition, decisionDefinition } of deployments) {
      const { decisionDefinitionKey } = decisionDefinition ?? {};
      const { processDefinitionKey } = processDefinition ?? {};
      if (decisionDefinitionKey)
        await post('decision-definitions/evaluation', { decisionDefinitionKey }).catch(unlessRejected);
      for (let made = 0; processDefinitionKey && made < INSTANCES_EACH; made++)
        await post('process-instances', { processDefinitionKey }).catch(unlessRejected);
    }
  }
  await post('process-instances/suspension', { filter: { businessId: { $like: 'ORD-108*' } } });
  await broker.api('PUT', 'job-types/check-policy/pause');
  await broker.api('PUT', 'job-types/pay/limit', { maxActive: 5 });
  await broker.api('PUT', 'paused-processes/order');
  const staged = new FormData();
  staged.append('staged', 'true');
  staged.append('resources', new Blob([CLAIM.replace('Pay out', 'Transfer')]), 'travel-claim.bpmn');
  await post('deployments', staged);
  await broker.api('PATCH', 'rollouts/travel-claim', { percent: 5, guard: { maxIncidentPercent: 10 } });
}

async function stepThrough(page) {
  await page.getByRole('button', { name: 'Step through' }).click();
  await page.getByRole('slider', { name: 'Step' }).fill('5');
}

async function showInGerman(page) {
  await page.evaluate(() => localStorage.setItem('skep-language', 'de'));
  await page.reload();
  await page.getByText('Diagramm', { exact: true }).click();
}

async function search(page) {
  await page.locator('.search-button').click();
  await page.getByRole('dialog').getByRole('combobox').fill('order');
}

async function findPerson(page) {
  await page.getByLabel('Values').fill('Ada Lovelace');
  await page.getByRole('button', { name: 'Find data' }).click();
  await page.getByRole('dialog').waitFor();
}

/**
 * The views of a route, by name: an address, and optionally what to do on the page before the screenshots. A new page
 * without an ID needs no entry here.
 */
export async function viewsOf(path, route, broker) {
  const all = async (entity, filter = {}) =>
    (await broker.api('POST', `${entity}/search`, { filter, page: { limit: 1000 } })).items;
  const first = async (...search) => (await all(...search))[0];

  /** The running instance whose model is the largest file. */
  async function largest() {
    const byKey = new Map(
      (await all('process-instances', { state: 'ACTIVE' })).map((one) => [one.processDefinitionKey, one]),
    );
    const sized = [];
    for (const [key, instance] of byKey)
      sized.push([(await broker.text(`process-definitions/${key}/xml`)).length, instance]);
    return sized.sort(([a], [b]) => b - a)[0][1];
  }

  const views = {
    '': () => ({ '': '', search: ['', search] }),
    instances: async () => ({
      '': '',
      process: `?process=${encodeURIComponent((await largest()).processDefinitionId)}`,
    }),
    async instance() {
      const { processInstanceKey } = await first('process-instances', {
        processDefinitionId: 'travel-claim',
        hasIncident: true,
      });
      const gateway = await first('element-instances', { processInstanceKey, type: 'EXCLUSIVE_GATEWAY' });
      return {
        '': `/${processInstanceKey}`,
        gateway: [`/${processInstanceKey}?element=${gateway.elementInstanceKey}`, stepThrough],
        large: `/${(await largest()).processInstanceKey}?show=history`,
      };
    },
    async tasks() {
      const { userTaskKey } = await first('user-tasks', { state: 'CREATED', processDefinitionId: 'travel-claim' });
      return { '': '?who=all', german: [`?who=all&task=${userTaskKey}`, showInGerman] };
    },
    erasure: () => ({ '': '', confirmation: ['', findPerson] }),
    decision: async () => ({ '': `/${(await first('decision-instances')).decisionEvaluationInstanceKey}` }),
    'decision-definition': async () => ({ '': `/${(await first('decision-definitions')).decisionDefinitionKey}` }),
    replay: () => ({ '': '' }),
    rollout: () => ({ '': '/travel-claim' }),
    releases: () => ({ '': '' }),
    release: async () => ({ '': `/${(await broker.api('GET', 'releases')).items[0].deploymentKey}` }),
    workers: () => ({ '': '', type: '?type=pay' }),
    analysis: () => ({ '': '', process: `?${OF_CLAIMS}&heat=waiting&group=covered` }),
  };
  if (!views[path] && route.under) throw new Error(`Add an address for the page ${path} to ${import.meta.url}`);
  const rests = Object.entries((await views[path]?.()) ?? { '': '' });
  return Object.fromEntries(
    rests.map(([view, given]) => {
      const [rest, act] = [given].flat();
      return [view, { address: `#/${path}${rest}`, act }];
    }),
  );
}
