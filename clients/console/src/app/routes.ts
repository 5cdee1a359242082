// The pages, by the first part of their address. Each is loaded when it is first opened.
import type { ComponentType } from 'preact';
import * as needs from './needs';

export interface PageProps {
  /** The second part of the address, such as the key in `#/instance/KEY`. */
  id: string;
}

export interface Route {
  title: string;
  load: () => Promise<{ default: ComponentType<PageProps> }>;
  /** The page that the navigation marks, for one that it does not list. */
  under?: string;
  /** One of these is required, on any resource. */
  needs: (needs.Need | needs.Role)[];
  /** The part of the console that the user needs access to; `operate` unless given. */
  component?: 'operate' | 'tasklist' | 'admin';
  /** The navigation does not list it where nobody signs in. */
  needsAccounts?: boolean;
}

const INSTANCES = [needs.READ_INSTANCE];
const DIRECTORY = (['USER', 'GROUP', 'ROLE', 'MAPPING_RULE', 'TENANT', 'AUTHORIZATION'] as const).map((type) =>
  needs.manage(type, 'READ'),
);

export const ROUTES = new Map<string, Route>([
  ['', { title: 'Overview', load: () => import('../pages/overview/OverviewPage'), needs: INSTANCES }],
  ['instances', { title: 'Instances', load: () => import('../pages/instances/InstancesPage'), needs: INSTANCES }],
  [
    'instance',
    { title: 'Instance', load: () => import('../pages/instance/InstancePage'), needs: INSTANCES, under: 'instances' },
  ],
  [
    'processes',
    {
      title: 'Processes',
      load: () => import('../pages/processes/ProcessesPage'),
      needs: [needs.READ_PROCESS, needs.READ_RESOURCE, needs.DEPLOY],
    },
  ],
  [
    'tasks',
    { title: 'Tasks', load: () => import('../pages/tasks/TasksPage'), needs: needs.READ_TASKS, component: 'tasklist' },
  ],
  [
    'decisions',
    {
      title: 'Decisions',
      load: () => import('../pages/decisions/DecisionsPage'),
      needs: [needs.READ_EVALUATION, needs.READ_DECISION],
    },
  ],
  [
    'decision',
    {
      title: 'Decision',
      load: () => import('../pages/decisions/DecisionPage'),
      needs: [needs.READ_EVALUATION],
      under: 'decisions',
    },
  ],
  [
    'decision-definition',
    {
      title: 'Decision',
      load: () => import('../pages/decisions/DefinitionPage'),
      needs: [needs.READ_DECISION],
      under: 'decisions',
    },
  ],
  ['workers', { title: 'Workers', load: () => import('../pages/workers/WorkersPage'), needs: [needs.READ_WORKERS] }],
  [
    'messages',
    {
      title: 'Messages',
      load: () => import('../pages/messages/MessagesPage'),
      needs: [needs.READ_MESSAGE, needs.READ_INSTANCE],
    },
  ],
  ['timers', { title: 'Timers', load: () => import('../pages/timers/TimersPage'), needs: INSTANCES }],
  ['analysis', { title: 'Analysis', load: () => import('../pages/analysis/AnalysisPage'), needs: INSTANCES }],
  [
    'operations',
    { title: 'Operations', load: () => import('../pages/operations/OperationsPage'), needs: [needs.READ_BATCH] },
  ],
  [
    'audit',
    {
      title: 'Audit',
      load: () => import('../pages/audit/AuditPage'),
      needs: [needs.READ_AUDIT_LOG, needs.READ_INSTANCE],
      needsAccounts: true,
    },
  ],
  ['cluster', { title: 'Cluster', load: () => import('../pages/cluster/ClusterPage'), needs: [needs.READ_CLUSTER] }],
  [
    'access',
    {
      title: 'Access',
      load: () => import('../pages/access/AccessPage'),
      needs: DIRECTORY,
      component: 'admin',
      needsAccounts: true,
    },
  ],
]);
