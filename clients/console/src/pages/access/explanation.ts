// What the server says of somebody's permissions.
import { post } from '../../api/client';
import type { Authorization, Owner, OwnerType, ResourceType } from '../../api/types/access';

export interface Question extends Owner {
  resourceType?: ResourceType;
  permissionType?: string;
  resourceId?: string;
  /** Of a token, for the mapping rules and groups that come with it. */
  claims?: object;
}

export interface Reason {
  /** From the one who is asked about to the owner of the authorization. */
  chain: { type: OwnerType; id: string }[];
  authorization: Authorization;
}

export interface Explanation {
  groups: string[];
  roles: string[];
  mappingRules: string[];
  tenants: string[];
  allTenants: boolean;
  /** Null without a permission in the question: the reasons are then all that the owner has. */
  allowed: boolean | null;
  reasons: Reason[];
  /** Of the same resource type, with another id or permission. */
  nearMisses: Reason[];
  missing: string | null;
  notes: string[];
}

export const ask = (question: Question, signal: AbortSignal) =>
  post<Explanation>('authorizations/explanation', question, signal);
