// Requests the server's explanation of an owner's permissions.
import { post } from '../../api/client';
import type { ExplainAuthorizationsRequest, Explanation } from '../../api/types';

export const ask = (question: ExplainAuthorizationsRequest, signal: AbortSignal) =>
  post<Explanation>('authorizations/explanation', question, signal);
