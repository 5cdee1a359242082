// What `/v2` answers of permissions, as far as the console reads it.

export type OwnerType = 'USER' | 'CLIENT' | 'GROUP' | 'ROLE' | 'MAPPING_RULE';

export type ResourceType =
  | 'PROCESS_DEFINITION'
  | 'USER_TASK'
  | 'DECISION_DEFINITION'
  | 'DECISION_REQUIREMENTS_DEFINITION'
  | 'RESOURCE'
  | 'MESSAGE'
  | 'BATCH'
  | 'USER'
  | 'GROUP'
  | 'ROLE'
  | 'TENANT'
  | 'MAPPING_RULE'
  | 'AUTHORIZATION'
  | 'CLUSTER_VARIABLE'
  | 'DOCUMENT'
  | 'EXPRESSION'
  | 'GLOBAL_LISTENER'
  | 'SYSTEM'
  | 'AUDIT_LOG'
  | 'COMPONENT'
  | 'SECRET'
  | 'BACKUP'
  | 'PERSONAL_DATA'
  | 'EXPORTER';

export interface Owner {
  ownerType: OwnerType;
  ownerId: string;
}

export interface Authorization extends Owner {
  authorizationKey: string;
  resourceType: ResourceType;
  /** `*` for all. Either this or the property is given. */
  resourceId: string | null;
  resourcePropertyName: string | null;
  permissionTypes: string[];
  /** It cannot be changed. */
  predefined?: boolean;
}
