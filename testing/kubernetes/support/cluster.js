import { mkdirSync } from 'node:fs';
import { startControlPlane } from './control-plane.js';
import { markPods, startKubelet } from './kubelet.js';
import { run } from './programs.js';
import { until } from './until.js';
import { provisionVolumes, ZONE } from './volumes.js';

/** @import { Api, Resource } from './api.js' */
/** @import { Runtime } from './kubelet.js' */
/** @typedef {Awaited<ReturnType<typeof startCluster>>} Cluster */
/** @typedef {Awaited<ReturnType<Cluster['namespace']>>} Namespace */

export const CHART = 'packaging/helm/skep';

/** The manual's command that stops all pods of a release, and keeps their volumes. */
export const STOP = 'kubectl delete statefulset,deployment -l app.kubernetes.io/instance=skep --cascade=foreground';

/** The directory for everything that a test file writes. */
export const WORK = process.env.KUBERNETES_WORK ?? '';
if (!WORK) throw new Error('Run this file with .ci/kubernetes, which gives it a network of its own');
mkdirSync(WORK, { recursive: true });

/** @type {Record<string, string>} */
const GROUPS = {
  deployments: 'apps',
  endpointslices: 'discovery.k8s.io',
  jobs: 'batch',
  networkpolicies: 'networking.k8s.io',
  poddisruptionbudgets: 'policy',
  statefulsets: 'apps',
};

/** Whether a pod is ready, and is not being deleted. @param {Resource} pod */
export function isReady({ metadata, status }) {
  /** @type {Resource[]} */
  const conditions = status.conditions ?? [];
  return !metadata.deletionTimestamp && conditions.some((each) => each.type === 'Ready' && each.status === 'True');
}

/**
 * Starts the only cluster of a test file. Tests that use different namespaces can run at the same time.
 *
 * @param {object} [options]
 * @param {Record<string, string>} [options.nodes] the zone of each node
 * @param {(api: Api) => Runtime | Promise<Runtime>} [options.runtime] by default, pods are only marked as ready
 */
export async function startCluster({ nodes = { a1: 'a', b1: 'b', c1: 'c' }, runtime = () => markPods() } = {}) {
  const controlPlane = await startControlPlane(WORK);
  const { api } = controlPlane;

  /** @param {string} name @param {string} zone @param {Record<string, string>} [moreLabels] */
  async function addNode(name, zone, moreLabels = {}) {
    const labels = { 'kubernetes.io/hostname': name, [ZONE]: zone, ...moreLabels };
    const capacity = { cpu: '1000', memory: '1000Gi', pods: '1000' };
    const status = { capacity, conditions: [{ type: 'Ready', status: 'True' }] };
    await api.send('POST', '/api/v1/nodes', { metadata: { name, labels }, status });
    // The API server taints a new node as not ready.
    await api.send('PATCH', `/api/v1/nodes/${name}`, { spec: { taints: null } });
  }

  /** Creates a namespace that enforces the Pod Security Standard "restricted". @param {string} name */
  async function namespace(name) {
    const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' };
    await api.send('POST', '/api/v1/namespaces', { metadata: { name, labels } });
    const env = { KUBECONFIG: controlPlane.kubeconfig(name), HOME: WORK, GOGC: '400' };
    /** @param {string} kind */
    const path = (kind) => `${GROUPS[kind] ? `/apis/${GROUPS[kind]}` : '/api'}/v1/namespaces/${name}/${kind}`;
    /** @param {string} kind the plural in lower case @param {string} object */
    const get = (kind, object) => api.send('GET', `${path(kind)}/${object}`);
    /** @param {string} kind the plural in lower case @param {string} [selector] of labels */
    const list = (kind, selector = '') => api.list(`${path(kind)}?labelSelector=${encodeURIComponent(selector)}`);
    await until('the controllers to run', () => get('serviceaccounts', 'default'), 120_000);
    return {
      name,
      get,
      list,
      /** These three run in the repository's root, and reject with their output if they fail. @param {string[]} args */
      helm: (...args) => run(['helm', ...args], env),
      /** @param {string[]} args */
      kubectl: (...args) => run(['kubectl', ...args], env),
      /** @param {string} script */
      sh: (script) => run(['sh', '-ec', script], env),

      /**
       * Waits until exactly so many pods match, and all are ready. Ignores pods that have ended.
       *
       * @param {number} count
       */
      readyPods(count, selector = '', timeoutMs = 60_000) {
        const find = async () => {
          const pods = (await list('pods', selector)).filter((pod) => !/Succeeded|Failed/.test(pod.status.phase));
          return pods.length === count && pods.every(isReady) ? pods : undefined;
        };
        return until(`${count} ready pods in ${name}`, find, timeoutMs);
      },

      /**
       * The endpoints to which a Service sends new connections.
       *
       * @param {string} service
       * @returns {Promise<{ pod: string, address: string }[]>}
       */
      async endpoints(service) {
        return (await list('endpointslices', `kubernetes.io/service-name=${service}`))
          .flatMap((slice) => slice.endpoints ?? [])
          .filter((endpoint) => endpoint.conditions.ready)
          .map((endpoint) => ({ pod: endpoint.targetRef.name, address: endpoint.addresses[0] }));
      },
    };
  }

  try {
    for (const [name, zone] of Object.entries(nodes)) await addNode(name, zone);
    await provisionVolumes(api, `${WORK}/volumes`);
    const killPods = await startKubelet(api, await runtime(api));
    return { api, addNode, namespace, stop: () => controlPlane.stop().then(killPods) };
  } catch (error) {
    await controlPlane.stop();
    throw error;
  }
}
