// The pages, by the first part of their address. Each is loaded when it is first opened.
import type { ComponentType } from 'preact';
import type { IconName } from '../ui/Icon';
import * as needs from './needs';

export interface PageProps {
  /** The second part of the address, such as the key in `#/instance/KEY`. */
  id: string;
}

/** The groups of the navigation, in order. */
export const GROUPS = ['Monitor', 'Work', 'Execution', 'Reports', 'Administration'] as const;

export interface Route {
  title: string;
  /** The page of the manual that explains this page: its path in `docs`, without `.md`. */
  guide: string;
  /** A page has a group and an icon, or is `under` another page. */
  group?: (typeof GROUPS)[number];
  icon?: IconName;
  load: () => Promise<{ default: ComponentType<PageProps> }>;
  /** The page that the navigation marks, for one that it does not list. */
  under?: string;
  /** One of these is required, on any resource. */
  needs: (needs.Need | needs.Role)[];
  /** The part of the console that the user needs access to; `operate` unless given. */
  component?: 'operate' | 'tasklist' | 'admin';
  /** The navigation omits the page if authentication is disabled. */
  needsAccounts?: boolean;
}

const INSTANCES = [needs.READ_INSTANCE];
const DIRECTORY = (['USER', 'GROUP', 'ROLE', 'MAPPING_RULE', 'TENANT', 'AUTHORIZATION'] as const).map((type) =>
  needs.manage(type, 'READ'),
);

export const ROUTES = new Map<string, Route>([
  [
    '',
    {
      title: 'Overview',
      guide: 'operate/console',
      group: 'Monitor',
      icon: 'overview',
      load: () => import('../pages/overview/OverviewPage'),
      needs: INSTANCES,
    },
  ],
  [
    'incidents',
    {
      title: 'Incidents',
      guide: 'operate/repair',
      group: 'Monitor',
      icon: 'incidents',
      load: () => import('../pages/incidents/IncidentsPage'),
      needs: INSTANCES,
    },
  ],
  [
    'instances',
    {
      title: 'Instances',
      guide: 'operate/console',
      group: 'Monitor',
      icon: 'instances',
      load: () => import('../pages/instances/InstancesPage'),
      needs: INSTANCES,
    },
  ],
  [
    'instance',
    {
      title: 'Instance',
      guide: 'operate/console',
      load: () => import('../pages/instance/InstancePage'),
      needs: INSTANCES,
      under: 'instances',
    },
  ],
  [
    'processes',
    {
      title: 'Processes',
      guide: 'operate/console',
      group: 'Work',
      icon: 'processes',
      load: () => import('../pages/processes/ProcessesPage'),
      needs: [needs.READ_PROCESS, needs.READ_RESOURCE, needs.DEPLOY],
    },
  ],
  [
    'editor',
    {
      title: 'Editor',
      guide: 'develop/editor',
      group: 'Work',
      icon: 'edit',
      load: () => import('../pages/editor/EditorPage'),
      needs: [needs.READ_PROCESS, needs.READ_RESOURCE, needs.DEPLOY],
    },
  ],
  [
    'replay',
    {
      title: 'Replay',
      guide: 'develop/replay',
      load: () => import('../pages/replay/ReplayPage'),
      needs: [needs.REPLAY],
      under: 'processes',
    },
  ],
  [
    'usage',
    {
      title: 'Usage by process',
      guide: 'operate/noisy-processes',
      load: () => import('../pages/usage/UsagePage'),
      needs: INSTANCES,
      under: 'processes',
    },
  ],
  [
    'rollout',
    {
      title: 'Rollout',
      guide: 'operate/rollouts',
      load: () => import('../pages/rollout/RolloutPage'),
      needs: [needs.READ_PROCESS],
      under: 'processes',
    },
  ],
  [
    'releases',
    {
      title: 'Releases',
      guide: 'operate/rollouts',
      load: () => import('../pages/rollout/ReleasesPage'),
      needs: [needs.READ_PROCESS],
      under: 'processes',
    },
  ],
  [
    'release',
    {
      title: 'Release',
      guide: 'operate/rollouts',
      load: () => import('../pages/rollout/ReleasePage'),
      needs: [needs.READ_PROCESS],
      under: 'processes',
    },
  ],
  [
    'tasks',
    {
      title: 'Tasks',
      guide: 'develop/tasks',
      group: 'Work',
      icon: 'tasks',
      load: () => import('../pages/tasks/TasksPage'),
      needs: needs.READ_TASKS,
      component: 'tasklist',
    },
  ],
  [
    'decisions',
    {
      title: 'Decisions',
      guide: 'model/decisions',
      group: 'Monitor',
      icon: 'decisions',
      load: () => import('../pages/decisions/DecisionsPage'),
      needs: [needs.READ_EVALUATION, needs.READ_DECISION],
    },
  ],
  [
    'decision',
    {
      title: 'Decision',
      guide: 'model/decisions',
      load: () => import('../pages/decisions/DecisionPage'),
      needs: [needs.READ_EVALUATION],
      under: 'decisions',
    },
  ],
  [
    'decision-definition',
    {
      title: 'Decision',
      guide: 'model/decisions',
      load: () => import('../pages/decisions/DefinitionPage'),
      needs: [needs.READ_DECISION],
      under: 'decisions',
    },
  ],
  [
    'workers',
    {
      title: 'Workers',
      guide: 'develop/workers',
      group: 'Execution',
      icon: 'workers',
      load: () => import('../pages/workers/WorkersPage'),
      needs: [needs.READ_WORKERS],
    },
  ],
  [
    'messages',
    {
      title: 'Messages',
      guide: 'model/messages',
      group: 'Execution',
      icon: 'messages',
      load: () => import('../pages/messages/MessagesPage'),
      needs: [needs.READ_MESSAGE, needs.READ_INSTANCE],
    },
  ],
  [
    'timers',
    {
      title: 'Timers',
      guide: 'develop/timers',
      group: 'Execution',
      icon: 'timers',
      load: () => import('../pages/timers/TimersPage'),
      needs: INSTANCES,
    },
  ],
  [
    'analysis',
    {
      title: 'Analysis',
      guide: 'operate/analysis',
      group: 'Reports',
      icon: 'analysis',
      load: () => import('../pages/analysis/AnalysisPage'),
      needs: INSTANCES,
    },
  ],
  [
    'dashboard',
    {
      title: 'Dashboard',
      guide: 'operate/analysis',
      group: 'Reports',
      icon: 'dashboard',
      load: () => import('../pages/dashboard/DashboardPage'),
      needs: INSTANCES,
    },
  ],
  [
    'operations',
    {
      title: 'Operations',
      guide: 'operate/repair',
      group: 'Monitor',
      icon: 'operations',
      load: () => import('../pages/operations/OperationsPage'),
      needs: [needs.READ_BATCH],
    },
  ],
  [
    'audit',
    {
      title: 'Audit',
      guide: 'secure/audit',
      group: 'Administration',
      icon: 'audit',
      load: () => import('../pages/audit/AuditPage'),
      needs: [needs.READ_AUDIT_LOG, needs.READ_INSTANCE],
      needsAccounts: true,
    },
  ],
  [
    'cluster',
    {
      title: 'Cluster',
      guide: 'operate/cluster',
      group: 'Administration',
      icon: 'cluster',
      load: () => import('../pages/cluster/ClusterPage'),
      needs: [needs.READ_CLUSTER],
    },
  ],
  [
    'erasure',
    {
      title: 'Erasure',
      guide: 'secure/personal-data',
      group: 'Administration',
      icon: 'erasure',
      load: () => import('../pages/erasure/ErasurePage'),
      needs: [needs.ERASE],
    },
  ],
  [
    'access',
    {
      title: 'Access',
      guide: 'secure/access',
      group: 'Administration',
      icon: 'access',
      load: () => import('../pages/access/AccessPage'),
      needs: DIRECTORY,
      component: 'admin',
      needsAccounts: true,
    },
  ],
]);
