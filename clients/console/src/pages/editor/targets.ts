// The forms, decisions and processes that an element can call: in open files, and on the cluster.
import { searchAll, unlessForbidden } from '../../api/client';
import type { DecisionDefinition, Form, ProcessDefinition } from '../../api/types';
import { READ_DECISION, READ_PROCESS, READ_RESOURCE } from '../../app/needs';
import { may } from '../../app/user';
import { outlineOf } from '../../diagram/outline';
import type { Kind } from '../../editor/editing';
import type { Target } from '../../editor/links/links';
import type { ModelFile } from './file';

const MOST_LISTED = 1000;

export const targetsIn = (file: ModelFile) =>
  outlineOf(file).defines.map(({ id }): Target => ({ id, place: file.folder ? 'Folder' : 'Drafts' }));

/**
 * The default version of each ID, with the key of its file. With `only`, all versions of that ID. Empty if the user may
 * not read them.
 */
export async function deployedTargets(kind: Kind, tenantId: string, only?: string, signal?: AbortSignal) {
  function find<T>(entity: string, idField: string) {
    const filter = { tenantId, ...(only ? { [idField]: only } : { isLatestVersion: true }) };
    return unlessForbidden(searchAll<T>(entity, { filter, signal }, MOST_LISTED), []);
  }
  const target = (id: string, key: string): Target => ({ id, key, place: 'Deployed' });
  if (!may({ bpmn: READ_PROCESS, dmn: READ_DECISION, form: READ_RESOURCE }[kind])) return [];
  if (kind === 'form') return (await find<Form>('forms', 'formId')).map((one) => target(one.formId, one.formKey));
  if (kind === 'dmn')
    return (await find<DecisionDefinition>('decision-definitions', 'decisionDefinitionId')).map((one) =>
      target(one.decisionDefinitionId, one.decisionRequirementsKey),
    );
  return (await find<ProcessDefinition>('process-definitions', 'processDefinitionId')).map((one) =>
    target(one.processDefinitionId, one.processDefinitionKey),
  );
}
