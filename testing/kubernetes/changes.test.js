import assert from 'node:assert/strict';
import { after, describe, test } from 'node:test';
import { CHART, isReady, startCluster, STOP, WORK } from './support/cluster.js';
import { runChecks } from './support/hooks.js';
import { markPods } from './support/kubelet.js';
import { run } from './support/programs.js';
import { until } from './support/until.js';

/** @import { Resource } from './support/api.js' */

const RELEASE_0_5 = 'eaff9ec83';
const EARLIER_CHART = `${WORK}/${CHART}`;
/** Helm 3 knows no other way. */
const CLIENT_SIDE = (await run(['helm', 'version', '--short'])).startsWith('v3') ? [] : ['--server-side=false'];
const BROKERS = 'app.kubernetes.io/component=broker';
const ZONES = ['a', 'b', 'c'].map((name) => ({ name, brokers: 2, replicas: 1, priority: 1 }));

/** The namespaces in which standalone gateways do not become ready. @type {Set<string>} */
const slowGateways = new Set();
/** @type {Map<string, string>} */
const logs = new Map();

await run(['sh', '-ec', `git archive ${RELEASE_0_5} ${CHART} | tar -x -C "$0"`, WORK]);
const marked = markPods(({ metadata, spec }) =>
  slowGateways.has(metadata.namespace) && spec.containers[0].name === 'gateway'
    ? { phase: 'Running', isReady: false }
    : undefined,
);
const cluster = await startCluster({ runtime: (api) => runChecks(api, marked, logs) });
after(() => cluster.stop());

/** @param {object} values @returns {string[]} the options of Helm that set them */
const options = (values) =>
  Object.entries(values).flatMap(([key, value]) => ['--set-json', `${key}=${JSON.stringify(value)}`]);

/** @param {Resource} pod @param {string} name @returns {Resource[]} */
const variables = (pod, name) => pod.spec.containers[0].env.filter((/** @type {Resource} */ v) => v.name === name);

/**
 * Installs a release in a new namespace, and waits for its pods.
 *
 * @param {string} name
 * @param {object} values by their paths, such as `cluster.size`
 */
async function install(name, values = {}, { pods = 3, chart = CHART, isClientSide = false } = {}) {
  const namespace = await cluster.namespace(name);
  await namespace.helm('install', 'skep', chart, ...options(values), ...(isClientSide ? CLIENT_SIDE : []));
  await namespace.readyPods(pods);

  /** @param {string} kind @param {string} object */
  const get = async (kind, object) => (await namespace.get(kind, object)) ?? assert.fail(`No ${kind}/${object}`);
  const brokers = async () => (await namespace.list('pods', BROKERS)).filter(isReady);
  return {
    ...namespace,
    require: get,
    /** Without the restart Job, which the tests replace with `restart`. @param {object} values @param {string[]} more */
    upgrade: (values, ...more) => namespace.helm('upgrade', 'skep', CHART, '--no-hooks', ...options(values), ...more),
    uids: async () => (await brokers()).map((pod) => pod.metadata.uid),

    /** @param {string[]} pods */
    async restart(...pods) {
      await until('the StatefulSets to be processed', async () =>
        (await namespace.list('statefulsets')).every((s) => s.status.observedGeneration === s.metadata.generation),
      );
      for (const pod of pods) {
        const { uid } = (await get('pods', pod)).metadata;
        await cluster.api.send('DELETE', `/api/v1/namespaces/${name}/pods/${pod}`);
        const isNew = (/** @type {Resource} */ each) => each.metadata.name === pod && each.metadata.uid !== uid;
        await until(`${pod} to restart`, async () => (await brokers()).some(isNew));
      }
    },

    /** Waits until exactly these pods get the clients' connections. @param {string[]} expected with "gateway" for each */
    async serves(...expected) {
      await until(`the Service to select ${expected}`, async () => {
        const pods = (await namespace.list('endpointslices', 'kubernetes.io/service-name=skep'))
          .filter((slice) => slice.ports?.length === 2)
          .flatMap((slice) => slice.endpoints ?? [])
          .filter((endpoint) => endpoint.conditions.ready)
          .map((endpoint) => endpoint.targetRef.name.replace(/^skep-gateway-.*/, 'gateway'));
        return pods.sort().join() === expected.join();
      });
    },

    /** Expects a refusal that changes nothing, and follows its advice. @param {number} revision @param {RegExp} reason */
    async refusesRollback(revision, reason) {
      const before = await namespace.list('statefulsets');
      await assert.rejects(namespace.helm('rollback', 'skep', `${revision}`));
      const log = logs.get(name) ?? '';
      assert.match(log, reason);
      const specs = (/** @type {Resource[]} */ sets) => sets.map((set) => set.spec);
      assert.deepEqual(specs(await namespace.list('statefulsets')), specs(before));
      await namespace.sh(log.match(/kubectl .*/)?.[0] ?? assert.fail(log));
    },
  };
}

describe('a change of a release', { concurrency: 4 }, () => {
  test('does not delete the brokers of zones, unless it names them', async () => {
    const release = await install('zones', { 'cluster.zones': ZONES }, { pods: 6 });
    const before = await release.uids();

    await assert.rejects(release.upgrade({ 'image.tag': 'next' }), /empty cluster without zones.*skep-a-0/);
    await assert.rejects(
      release.upgrade({ 'cluster.zones': ZONES.slice(0, 1) }),
      /delete the brokers skep-b-0, skep-b-1, skep-c-0, skep-c-1\./,
    );
    assert.deepEqual(await release.uids(), before);

    await release.upgrade({ 'cluster.zones': ZONES.slice(0, 2), 'brokers.remove': ['skep-c-0', 'skep-c-1'] });
    await release.readyPods(4);
  });

  test('does not lower the number of brokers, unless it names them', async () => {
    const release = await install('size');
    assert.match(await release.upgrade({ 'cluster.size': 5 }), /Do not roll back/);
    await release.readyPods(5);
    const before = await release.uids();

    await assert.rejects(release.upgrade({ 'image.tag': 'next' }), /delete the brokers skep-3, skep-4\./);
    await assert.rejects(release.upgrade({ 'brokers.remove': ['skep-4'] }), /delete the brokers skep-3\./);
    await release.refusesRollback(1, /delete the broker skep-3, and delete the broker skep-4/);
    assert.deepEqual(await release.uids(), before);

    await release.upgrade({ 'cluster.size': 4, 'brokers.remove': ['skep-4'] });
    await release.readyPods(4);
  });

  test('does not start an empty cluster beside the volumes of stopped or uninstalled brokers', async () => {
    const values = { 'cluster.zones': ZONES.map((zone) => ({ ...zone, brokers: 1 })) };
    const release = await install('reinstall', values);
    const claims = async () => (await release.list('persistentvolumeclaims')).map((claim) => claim.metadata.uid);
    const before = await claims();
    const { data } = await release.require('secrets', 'skep-members');
    const refusal = /without the brokers skep-a-0, skep-b-0, skep-c-0, whose volumes/;

    await release.kubectl('scale', 'statefulset', '--all', '--replicas=0');
    await until('the brokers to stop', async () => (await release.list('pods')).length === 0);
    await assert.rejects(release.upgrade({ 'image.tag': 'next' }), refusal);

    await release.helm('uninstall', 'skep');
    await assert.rejects(release.helm('install', 'skep', CHART), refusal);
    await release.helm(
      'install',
      'skep',
      CHART,
      '--dry-run=server',
      '--set=brokers.remove={skep-a-0,skep-b-0,skep-c-0}',
    );

    await release.helm('install', 'skep', CHART, ...options(values));
    await release.readyPods(3);
    assert.deepEqual(await claims(), before);
    assert.deepEqual((await release.require('secrets', 'skep-members')).data, data);
  });

  test('serves clients while it removes the standalone gateways', async () => {
    const release = await install('fewer-gateways', { 'gateways.count': 2 }, { pods: 5 });

    assert.match(await release.upgrade({}, '--reset-values'), /GATEWAYS STILL RUN/);
    await release.restart('skep-2');
    await release.serves('gateway', 'gateway', 'skep-2');
    assert.equal((await release.list('pods', 'app.kubernetes.io/component=gateway')).length, 2);

    await release.restart('skep-1', 'skep-0');
    await release.upgrade({}, '--reset-values');
    await release.readyPods(3);
    await release.serves('skep-0', 'skep-1', 'skep-2');
  });

  test('serves clients while it adds standalone gateways', async () => {
    const release = await install('more-gateways');
    slowGateways.add(release.name);

    await release.upgrade({ 'gateways.count': 2 });
    await release.restart('skep-2');
    await release.serves('skep-0', 'skep-1');

    slowGateways.delete(release.name);
    await release.restart('skep-1', 'skep-0');
    await release.serves('gateway', 'gateway');
  });

  test('fails its test while a broker is outdated, and restarts the brokers after a rollback', async () => {
    const release = await install('rollback');
    await release.upgrade({ 'image.tag': 'next' });
    await release.restart('skep-2');

    await assert.rejects(release.helm('test', 'skep'));
    assert.match(logs.get(release.name) ?? '', /earlier image or earlier settings.*: skep-0, skep-1\n/);

    await release.helm('rollback', 'skep', '1');
    const events = await release.list('events');
    assert.ok(
      events.some(
        ({ involvedObject, reason }) => involvedObject.name === 'skep-restart' && reason === 'SuccessfulCreate',
      ),
    );
  });

  test('refuses another volume size before it changes anything, and also a rollback over grown volumes', async () => {
    const values = { 'gateways.count': 1, 'brokers.storage.size': '1.5Gi' };
    const release = await install('volumes', values, { pods: 4 });
    const before = await release.uids();
    const grown = { ...values, 'brokers.storage.size': '40Gi' };

    await assert.rejects(release.upgrade({ ...grown, 'image.tag': 'next' }), /Set brokers.storage.size=1536Mi/);
    await assert.rejects(release.upgrade({ ...values, 'brokers.storage.className': 'fast' }), /storage class/);
    assert.equal(
      (await release.require('deployments', 'skep-gateway')).spec.template.spec.containers[0].image.endsWith('next'),
      false,
    );
    await release.upgrade(values);

    await release.kubectl('delete', 'statefulset', 'skep', '--cascade=orphan');
    await assert.rejects(release.upgrade({ ...grown, 'cluster.size': 2, 'cluster.replicationFactor': 1 }), /skep-2\./);
    await release.upgrade(grown);
    await release.refusesRollback(1, /volumes of skep from 40Gi to 1.5Gi/);
    await release.upgrade({ 'image.tag': 'next' }, '--reuse-values');
    assert.deepEqual(await release.uids(), before);
  });

  test("leaves a running broker its settings and its secret, and lets a variable replace the chart's", async () => {
    const release = await install('settings', { 'brokers.config': { 'skep.broker.backup.keep': 1 } });
    const { data } = await release.require('secrets', 'skep-members');
    const count = { name: 'ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT', value: '7' };

    await release.upgrade({
      'brokers.config': { 'skep.broker.backup.keep': 2 },
      'brokers.env': [count],
      'members.existingSecret': 'own',
    });
    await release.restart('skep-2');

    const [earlier, later] = [await release.require('pods', 'skep-0'), await release.require('pods', 'skep-2')];
    assert.deepEqual(await release.list('configmaps', 'app.kubernetes.io/name=skep'), []);
    assert.equal(earlier.metadata.annotations['skep.io/config'], 'skep.broker.backup.keep: 1\n');
    assert.equal(later.metadata.annotations['skep.io/config'], 'skep.broker.backup.keep: 2\n');
    assert.deepEqual(variables(later, count.name), [count]);
    assert.deepEqual((await release.require('secrets', 'skep-members')).data, data);
  });

  test('keeps the secret of the running brokers if members.existingSecret is left out', async () => {
    const release = await install('secret', { 'members.existingSecret': 'own' });
    const data = { secret: btoa('sixteen characters or more') };
    await cluster.api.send('POST', '/api/v1/namespaces/secret/secrets', { metadata: { name: 'own' }, data });

    await release.upgrade({}, '--reset-values');

    assert.deepEqual((await release.require('secrets', 'skep-members')).data, data);
  });

  for (const [name, pods, values] of /** @type {const} */ ([
    ['gateways', 4, { 'gateways.count': 1 }],
    ['zones', 6, { 'cluster.zones': ZONES }],
  ])) {
    test(`refuses to roll from the chart of 0.5 with ${name}, and upgrades it by stop and start`, async () => {
      const release = await install(`earlier-${name}`, values, { pods, chart: EARLIER_CHART });
      const before = await release.uids();
      const secret = (await release.require('secrets', 'skep-members')).data;
      const claims = async () => (await release.list('persistentvolumeclaims')).map(({ metadata }) => metadata.uid);
      const volumes = await claims();

      await assert.rejects(release.upgrade({}, '--reuse-values'), /Stop and start on Kubernetes/);
      assert.deepEqual(await release.uids(), before);

      await release.sh(STOP);
      await release.upgrade({}, '--reuse-values');

      await release.readyPods(pods);
      assert.deepEqual((await release.require('secrets', 'skep-members')).data, secret);
      assert.deepEqual(await claims(), volumes);
      assert.equal(await release.get('configmaps', 'skep-broker'), undefined);
    });
  }

  test('refuses to drop a variable that client-side apply has stored twice', async () => {
    const count = { name: 'ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT', value: '7' };
    const release = await install('twice', { 'brokers.env': [count] }, { isClientSide: true });
    const patch = [{ op: 'add', path: '/spec/template/spec/containers/0/env/0', value: { ...count, value: '3' } }];
    await release.kubectl('patch', 'statefulset', 'skep', '--type=json', '-p', JSON.stringify(patch));

    await assert.rejects(release.upgrade({ 'brokers.env': [count] }), /delete statefulset skep --cascade=orphan/);
    await release.kubectl('delete', 'statefulset', 'skep', '--cascade=orphan');
    await release.upgrade({ 'brokers.env': [count] });

    assert.deepEqual(variables((await release.require('statefulsets', 'skep')).spec.template, count.name), [count]);
  });

  test('applies the output of helm template twice', async () => {
    const namespace = await cluster.namespace('template');
    const values = '--set members.existingSecret=own,gateways.count=1';
    const apply = () => namespace.sh(`helm template skep ${CHART} --no-hooks ${values} | kubectl apply -f -`);
    await apply();
    await namespace.readyPods(4);

    assert.doesNotMatch(await apply(), / created/);
    assert.equal((await namespace.get('services', 'skep'))?.spec.selector['app.kubernetes.io/component'], 'gateway');
  });
});

// Last, because it adds a node.
test("schedules a restarted broker in its volume's zone after an empty node has joined another", async () => {
  const release = await install('spread', { 'cluster.size': 4 }, { pods: 4 });
  const pods = await release.list('pods', BROKERS);
  const sharing = pods.find((pod) => pods.some((other) => other !== pod && other.spec.nodeName === pod.spec.nodeName));
  assert.ok(sharing);

  await cluster.addNode('empty', sharing.spec.nodeName === 'a1' ? 'b' : 'a');

  await release.restart(sharing.metadata.name);
});
