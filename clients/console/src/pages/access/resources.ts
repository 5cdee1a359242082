// What permissions are given on. A test compares this with the server's `ResourceType`.
import type { Authorization, ResourceType } from '../../api/types';

export interface Resource {
  permissions: string[];
  /** What its id is. Without one, permissions are given on all. */
  id?: string;
  /** The search that finds ids, and their field. */
  known?: [entity: string, field: string];
  /** All ids that there are. */
  choices?: string[];
}

const CRUD = ['CREATE', 'READ', 'UPDATE', 'DELETE'];

export const RESOURCES: Record<ResourceType, Resource> = {
  PROCESS_DEFINITION: {
    id: 'Process ID',
    known: ['process-definitions', 'processDefinitionId'],
    permissions: [
      'READ_PROCESS_DEFINITION',
      'READ_PROCESS_INSTANCE',
      'CREATE_PROCESS_INSTANCE',
      'UPDATE_PROCESS_INSTANCE',
      'CANCEL_PROCESS_INSTANCE',
      'MODIFY_PROCESS_INSTANCE',
      'DELETE_PROCESS_INSTANCE',
      'SUSPEND_PROCESS_INSTANCE',
      'READ_USER_TASK',
      'CLAIM_USER_TASK',
      'COMPLETE_USER_TASK',
      'UPDATE_USER_TASK',
    ],
  },
  USER_TASK: { permissions: ['READ', 'CLAIM', 'COMPLETE', 'UPDATE'] },
  DECISION_DEFINITION: {
    id: 'Decision ID',
    known: ['decision-definitions', 'decisionDefinitionId'],
    permissions: [
      'CREATE_DECISION_INSTANCE',
      'READ_DECISION_DEFINITION',
      'READ_DECISION_INSTANCE',
      'DELETE_DECISION_INSTANCE',
    ],
  },
  DECISION_REQUIREMENTS_DEFINITION: {
    id: 'Decision requirements ID',
    known: ['decision-requirements', 'decisionRequirementsId'],
    permissions: ['READ'],
  },
  RESOURCE: {
    id: 'Process, decision requirements or form ID',
    known: ['deployed-files', 'resourceId'],
    permissions: ['CREATE', 'READ', 'DELETE_PROCESS', 'DELETE_DRD', 'DELETE_FORM', 'DELETE_RESOURCE'],
  },
  MESSAGE: { id: 'Message name', known: ['message-subscriptions', 'messageName'], permissions: ['CREATE', 'READ'] },
  BATCH: {
    permissions: [
      'CREATE',
      'READ',
      'UPDATE',
      'CREATE_BATCH_OPERATION_CANCEL_PROCESS_INSTANCE',
      'CREATE_BATCH_OPERATION_RESOLVE_INCIDENT',
      'CREATE_BATCH_OPERATION_MIGRATE_PROCESS_INSTANCE',
      'CREATE_BATCH_OPERATION_MODIFY_PROCESS_INSTANCE',
      'CREATE_BATCH_OPERATION_DELETE_PROCESS_INSTANCE',
      'CREATE_BATCH_OPERATION_DELETE_PROCESS_DEFINITION',
      'CREATE_BATCH_OPERATION_DELETE_DECISION_INSTANCE',
      'CREATE_BATCH_OPERATION_DELETE_DECISION_DEFINITION',
      'CREATE_BATCH_OPERATION_SUSPEND_PROCESS_INSTANCE',
      'CREATE_BATCH_OPERATION_UPDATE_JOB',
    ],
  },
  USER: { id: 'Username', known: ['users', 'username'], permissions: CRUD },
  GROUP: { id: 'Group ID', known: ['groups', 'groupId'], permissions: CRUD },
  ROLE: { id: 'Role ID', known: ['roles', 'roleId'], permissions: CRUD },
  TENANT: { id: 'Tenant ID', known: ['tenants', 'tenantId'], permissions: CRUD },
  MAPPING_RULE: { id: 'Rule ID', known: ['mapping-rules', 'mappingRuleId'], permissions: CRUD },
  AUTHORIZATION: { permissions: CRUD },
  CLUSTER_VARIABLE: { id: 'Variable name', known: ['cluster-variables', 'name'], permissions: CRUD },
  DOCUMENT: { permissions: ['CREATE', 'READ', 'DELETE'] },
  EXPRESSION: { permissions: ['EVALUATE'] },
  GLOBAL_LISTENER: {
    permissions: ['CREATE_TASK_LISTENER', 'READ_TASK_LISTENER', 'UPDATE_TASK_LISTENER', 'DELETE_TASK_LISTENER'],
  },
  SYSTEM: { permissions: ['READ', 'READ_JOB_METRIC', 'READ_USAGE_METRIC', 'UPDATE'] },
  AUDIT_LOG: { id: 'Category', choices: ['ADMIN', 'DEPLOYED_RESOURCES', 'USER_TASKS'], permissions: ['READ'] },
  COMPONENT: { id: 'Component', choices: ['operate', 'tasklist', 'admin'], permissions: ['ACCESS'] },
  SECRET: { id: 'Reference', permissions: ['READ', 'REVEAL'] },
  BACKUP: { permissions: ['CREATE', 'READ', 'DELETE', 'RESTORE'] },
  EXPORTER: { permissions: ['PAUSE'] },
  PERSONAL_DATA: { permissions: ['REVEAL', 'DELETE'] },
};

export const RESOURCE_TYPES = Object.keys(RESOURCES) as ResourceType[];

/** Which user tasks an authorization is about. */
export const TASK_PROPERTIES: Record<string, string> = {
  assignee: 'Tasks assigned to the user',
  candidateUsers: 'Tasks with the user as a candidate',
  candidateGroups: 'Tasks for one of the user’s groups',
};

export const reachOf = ({ resourceId, resourcePropertyName: property }: Authorization) =>
  property ? (TASK_PROPERTIES[property] ?? property) : resourceId === '*' ? 'All' : (resourceId ?? '');
