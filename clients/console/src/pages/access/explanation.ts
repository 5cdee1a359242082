// What the server says of somebody's permissions.
import { post } from '../../api/client';
import type { ExplainAuthorizationsRequest, Explanation } from '../../api/types';

export const ask = (question: ExplainAuthorizationsRequest, signal: AbortSignal) =>
  post<Explanation>('authorizations/explanation', question, signal);
