// The life of one release, with real brokers, a client under load, and the commands of the manual.
// Each step continues where the previous one has ended. A step that runs alone (ONLY) first installs the current version.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { after, test } from 'node:test';
import { Client, USER } from './support/client.js';
import { CHART, startCluster, STOP, WORK } from './support/cluster.js';
import { layOutImage } from './support/image.js';
import { Load } from './support/load.js';
import { Processes } from './support/processes.js';
import { REPOSITORY, run } from './support/programs.js';
import { until } from './support/until.js';

/** @import { TestContext } from 'node:test' */

/** The folder in which .ci/former has built the last release, or an older one. */
const FORMER = String(process.env.FORMER);

const BROKERS = 'app.kubernetes.io/instance=skep,app.kubernetes.io/component=broker';
const UPGRADE = `helm upgrade skep ${CHART} --reset-then-reuse-values --timeout 5m`;
const START_MS = 180_000;

/** The image that a chart uses by default. @param {string} build */
const imageOf = (build) =>
  `skep:${/^appVersion: (.*)/m.exec(readFileSync(`${build}/${CHART}/Chart.yaml`, 'utf8'))?.[1]}`;

const images = {
  [imageOf(FORMER)]: await layOutImage(FORMER, `${WORK}/images/former`),
  [imageOf(REPOSITORY)]: await layOutImage(REPOSITORY, `${WORK}/images/current`),
};
const processes = new Processes(images, `${WORK}/pods`);
const cluster = await startCluster({ runtime: (api) => processes.runtime(api) });
const namespace = await cluster.namespace('lifecycle');
const { sh } = namespace;
const client = new Client(namespace);
const load = new Load(client);
after(() => load.stop().then(cluster.stop));

let size = 0;
let hasFailed = false;

/** @param {string} build whose chart and image to install */
async function install(build) {
  const backups = {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'backups' },
    spec: { accessModes: ['ReadWriteMany'], resources: { requests: { storage: '1Gi' } } },
  };
  const values = {
    cluster: { partitions: 2 },
    preStopSeconds: 1,
    clients: { usersSecret: 'skep-users' },
    backup: { retention: '7d' },
    brokers: {
      config: { 'zeebe.broker.data.backup': { store: 'FILESYSTEM', 'filesystem.basePath': '/backups' } },
      volumes: [{ name: 'backups', persistentVolumeClaim: { claimName: 'backups' } }],
      volumeMounts: [{ name: 'backups', mountPath: '/backups' }],
    },
  };
  writeFileSync(`${WORK}/backups.json`, JSON.stringify(backups));
  writeFileSync(`${WORK}/values.json`, JSON.stringify(values));
  await sh(`
    echo ${USER.password} | ${build}/bin/skep user ${USER.name} --roles administer > ${WORK}/users
    kubectl create secret generic skep-users --from-file=${WORK}/users
    kubectl create -f ${WORK}/backups.json
    helm install skep ${build}/${CHART} -f ${WORK}/values.json`);
  size = 3;
  await serving();
  await load.start();
}

/** Waits until all brokers are ready and healthy, and are the Service's endpoints. Returns their pods. */
async function serving() {
  const pods = await namespace.readyPods(size, BROKERS, START_MS);
  await until(`${size} endpoints`, async () => (await namespace.endpoints('skep')).length === size);
  for (const { metadata } of pods) {
    await until(`${metadata.name} to be healthy`, async () => (await monitor(metadata.name, '/health')).ok, START_MS);
  }
  return pods;
}

/** @param {string} pod @param {string} path */
const monitor = (pod, path) => fetch(`http://${processes.pod(pod).address}:9600${path}`);

/** Runs the CLI as an administrator, against a ready broker. @param {string} command */
async function skep(command) {
  const address = await client.address();
  return run(['bin/skep', ...command.split(' ')], {
    SKEP_ADDRESS: `http://${address}:8080`,
    SKEP_MONITORING_ADDRESS: `http://${address}:9600`,
    CAMUNDA_BASIC_AUTH_USERNAME: USER.name,
    CAMUNDA_BASIC_AUTH_PASSWORD: USER.password,
  });
}

/** @returns {Promise<{ version: string, partitions: object[] }[]>} the brokers of the cluster's topology */
async function topology() {
  return JSON.parse(await skep('cluster status --json')).brokers;
}

/** The brokers' pods that an action creates, in order. @param {() => Promise<unknown>} action */
async function podsCreatedBy(action) {
  const before = processes.pods.length;
  await action();
  return processes.pods.slice(before).flatMap(({ name }) => (/^skep-\d+$/.test(name) ? [name] : []));
}

/** Lets pods vanish with their volumes, and waits for their successors. @param {string[]} names */
async function loseWithVolumes(names) {
  const lost = names.map((name) => processes.pod(name));
  await sh(`kubectl delete pvc --wait=false ${names.map((name) => `data-${name}`).join(' ')}`);
  await Promise.all(lost.map((pod) => pod.disconnect()));
  await sh(`kubectl delete pod --force --grace-period=0 ${names.join(' ')}`);
  await until('new pods', () => lost.every((pod) => processes.pod(pod.name) !== pod));
}

/** @param {string} pod @param {RegExp} pattern */
const hasLogged = (pod, pattern) => pattern.test(readFileSync(processes.pod(pod).log, 'utf8'));

/**
 * Declares a step, after which the cluster must be healthy and have everything that it has acknowledged.
 *
 * @param {string} name
 * @param {(t: TestContext) => Promise<void>} action
 * @param {object} [options]
 * @param {string} [options.build] what to install if no earlier step has
 * @param {boolean} [options.hasOutage] whether the Service may be without endpoints
 */
function step(name, action, { build = REPOSITORY, hasOutage = false } = {}) {
  test(name, async (t) => {
    if (hasFailed) return t.skip('An earlier step has failed');
    try {
      if (size === 0) await install(build);
      await action(t);
      await serving();
      const experience = await load.verify();
      t.diagnostic(JSON.stringify(experience));
      if (!hasOutage) assert.equal(experience.failures['no ready endpoint'], undefined);
    } catch (error) {
      hasFailed = true;
      console.log(processes.logs());
      throw error;
    }
  });
}

step(
  'installs the last release',
  async () => {
    const versions = (await topology()).map(({ version }) => `skep:${version}`);
    assert.deepEqual(versions, Array(3).fill(imageOf(FORMER)));
  },
  { build: FORMER },
);

step(
  'upgrades the chart, the image and a setting with one command',
  async () => {
    await skep('backup create');

    const restarted = await podsCreatedBy(() =>
      sh(`${UPGRADE} --set brokers.config.zeebe.broker.data.snapshotPeriod=7m`),
    );

    assert.deepEqual(restarted, ['skep-2', 'skep-1', 'skep-0']);
    const versions = (await topology()).map(({ version }) => `skep:${version}`);
    assert.deepEqual(versions, Array(3).fill(imageOf(REPOSITORY)));
    for (const pod of restarted) assert.match(await (await monitor(pod, '/actuator/configprops')).text(), /7m/);
    await sh('helm test skep');
  },
  { build: FORMER },
);

if (process.env.OLDER_RELEASE) {
  step(
    'stops and starts an older release',
    async () => {
      await assert.rejects(sh(UPGRADE), /Stop and start on Kubernetes/);
      await serving();

      await sh(`${STOP} && ${UPGRADE}`);

      await serving();
      const versions = (await topology()).map(({ version }) => `skep:${version}`);
      assert.deepEqual(versions, Array(3).fill(imageOf(REPOSITORY)));
      await sh('helm test skep');
    },
    { build: FORMER, hasOutage: true },
  );
}

step('reaches a restarted broker at its new address', async (t) => {
  const former = processes.pod('skep-1');
  await sh('kubectl delete pod skep-1');
  await until('a new pod', () => processes.pod('skep-1') !== former);
  const restarted = processes.pod('skep-1');
  assert.notEqual(restarted.address, former.address);
  const peers = ['skep-0', 'skep-2'];
  const isPublished = async () =>
    (await namespace.endpoints('skep-brokers')).some((each) => each.address === restarted.address);
  await until('the new address in DNS', isPublished);

  // With the JVM's default, the brokers would use the former address for up to 30 seconds.
  const move = new RegExp(`Broker 1 has moved from .* to ${restarted.address}$`, 'm');
  await until('the peers to notice the move', () => peers.every((peer) => hasLogged(peer, move)), 10_000);

  /** @param {string} pod @param {string} filter */
  const hasSocket = (pod, filter) => processes.pod(pod).exec(['ss', '-Htn', ...filter.split(' ')]);
  await until('it to listen', () => hasSocket('skep-1', 'state listening sport 26502').catch(() => ''), START_MS);
  const since = performance.now();
  const filter = `state established dst ${restarted.address}:26502`;
  await Promise.all(peers.map((peer) => until(`${peer} to connect`, () => hasSocket(peer, filter), 10_000)));

  t.diagnostic(`Both peers were connected after ${Math.round(performance.now() - since)} ms`);
});

step('rolls back a setting with which no broker starts', async () => {
  const restarted = await podsCreatedBy(async () => {
    const upgrade = `helm upgrade skep ${CHART} --reset-then-reuse-values --timeout 15s`;
    await assert.rejects(sh(`${upgrade} --set brokers.config.zeebe.broker.data.snapshotPeriod=often`), /skep-restart/);
    await until('the restarted broker to fail', () => processes.pod('skep-2').exitCodes.some(Boolean), START_MS);

    await sh('helm rollback skep --timeout 5m');
  });

  assert.deepEqual(restarted, ['skep-2', 'skep-2']);
});

step('readmits a broker that has lost its volume', async () => {
  await loseWithVolumes(['skep-1']);
  await until('the broker to refuse its new volume', () => hasLogged('skep-1', /that directory is new/), START_MS);

  const restarted = await podsCreatedBy(() =>
    sh(`
      ${UPGRADE} --no-hooks --set brokers.config.skep.broker.data.readmit=true
      kubectl delete pod skep-1
      timeout 180 sh -c 'until kubectl wait --for=condition=Ready pod/skep-1; do sleep 2; done'
      helm rollback skep --timeout 5m
      helm test skep`),
  );

  assert.deepEqual(restarted, ['skep-1', 'skep-1']);
});

step('grows to four brokers', async () => {
  const started = await podsCreatedBy(async () => {
    await sh(`${UPGRADE} --set brokers.joining=1`);
    await until('the new broker to start', () => monitor('skep-3', '/actuator/health/liveness').catch(() => false));
    await skep('cluster scale --add 3');
  });
  assert.deepEqual(started, ['skep-3']);

  await sh(`${UPGRADE} --set cluster.size=4,brokers.joining=0`);

  size = 4;
  const hasReplicas = (await topology()).map(({ partitions }) => partitions.length > 0);
  assert.deepEqual(hasReplicas, [true, true, true, true]);
});

step(
  'restores the cluster after the loss of all volumes',
  async () => {
    const moment = Date.now();
    await until('the backups to reach the present', async () => {
      const ranges = await processes.pod('skep-0').exec('skep backup list --store --ranges'.split(' '));
      const end = [...ranges.matchAll(/^RESTORABLE .* UTC +(\S+) (\S+) UTC/gm)].at(-1);
      return end && Date.parse(`${end[1]}T${end[2]}Z`) > moment;
    });

    const pods = Array.from({ length: size }, (_, id) => `skep-${id}`);
    await loseWithVolumes(pods);
    load.forgetAfter(moment);
    for (const pod of pods)
      await until(`${pod} to wait for a decision`, () => hasLogged(pod, /waits for your decision/), START_MS);
    assert.deepEqual(await namespace.endpoints('skep'), []);

    await sh(`helm upgrade skep ${CHART} --reuse-values --set restore.mode=RESTORE`);
  },
  { hasOutage: true },
);
