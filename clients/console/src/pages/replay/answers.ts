// The user's answers to inputs that the history lacks. The browser keeps them for each user, tenant and process.
import type { ReplayAnswer, ReplayRequest } from '../../api/types';
import { draftOf, removeDraft, saveDraft } from '../../app/drafts';
import { user } from '../../app/user';
import { parseVariables } from '../../variables/values';

export type Awaited = Pick<ReplayAnswer, 'processDefinitionId' | 'elementId' | 'kind'> & { name: string };

export interface Answer extends Awaited {
  /** A JSON object as text, which keeps the digits of long numbers. */
  variables: string;
  /** Empty unless a job throws an error. */
  errorCode: string;
}

type Selection = Pick<ReplayRequest, 'processDefinitionId' | 'tenantId'>;

export const inputKey = ({ processDefinitionId, elementId, kind }: Awaited) =>
  JSON.stringify([processDefinitionId, elementId, kind]);

const owner = () => user().name ?? '';
const subjectOf = ({ tenantId, processDefinitionId }: Selection) =>
  `replay ${JSON.stringify([tenantId ?? '<default>', processDefinitionId])}`;

export const answersFor = (selection: Selection) => draftOf<Answer[]>(owner(), subjectOf(selection))?.content ?? [];

export function keepAnswers(selection: Selection, answers: Answer[]) {
  if (answers.length) saveDraft(owner(), subjectOf(selection), answers);
  else removeDraft(owner(), subjectOf(selection));
}

export const toRequest = ({ processDefinitionId, elementId, kind, variables, errorCode }: Answer): ReplayAnswer => ({
  processDefinitionId,
  elementId,
  kind,
  variables: parseVariables(variables),
  ...(errorCode ? { errorCode } : {}),
});
