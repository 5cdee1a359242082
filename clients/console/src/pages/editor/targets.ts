// The forms, decisions and processes that an element can call: in open files, and on the cluster.
import { searchAll, unlessForbidden } from '../../api/client';
import type { DecisionDefinition, Form, ProcessDefinition } from '../../api/types';
import { go } from '../../app/address';
import { READ_DECISION, READ_PROCESS, READ_RESOURCE } from '../../app/needs';
import { may } from '../../app/user';
import type { Kind } from '../../editor/editing';
import type { Target } from '../../editor/links/links';
import { idsOf, linkOf, linkOfVersion, type ModelFile } from './file';

const MOST_LISTED = 1000;

const known = new WeakMap<ModelFile, Target[]>();

/** A DMN file opens at the table of the decision that `at` names. */
const opener = (kind: Kind, link: string, id: string) => async () =>
  go(kind === 'dmn' ? `${link}&${new URLSearchParams({ at: id })}` : link);

function namesIn(file: ModelFile) {
  if (file.kind === 'form') return idsOf(file).map((id) => ({ id, name: '' }));
  const xml = new DOMParser().parseFromString(file.text, 'application/xml');
  return [...xml.getElementsByTagNameNS('*', file.kind === 'dmn' ? 'decision' : 'process')]
    .filter((one) => one.id && (file.kind === 'dmn' || /^(true|1)$/.test(one.getAttribute('isExecutable') ?? '')))
    .map((one) => ({ id: one.id, name: one.getAttribute('name') ?? '' }));
}

export function targetsIn(file: ModelFile) {
  const place = file.folder ? 'Folder' : 'Drafts';
  const targets =
    known.get(file) ??
    namesIn(file).map((one): Target => ({ ...one, place, open: opener(file.kind, linkOf(file), one.id) }));
  known.set(file, targets);
  return targets;
}

/** The latest versions, of all IDs or of one. Empty if the user may not read them. */
export async function deployedTargets(kind: Kind, tenantId: string, only?: string, signal?: AbortSignal) {
  function latest<T>(entity: string, idField: string) {
    const filter = { tenantId, isLatestVersion: true, [idField]: only };
    return unlessForbidden(searchAll<T>(entity, { filter, signal }, MOST_LISTED), []);
  }
  const target = (id: string, name: string | null | undefined, key: string): Target => ({
    id,
    name: name ?? '',
    place: 'Deployed',
    open: opener(kind, linkOfVersion(kind, key), id),
  });
  if (!may({ bpmn: READ_PROCESS, dmn: READ_DECISION, form: READ_RESOURCE }[kind])) return [];
  if (kind === 'form') return (await latest<Form>('forms', 'formId')).map((one) => target(one.formId, '', one.formKey));
  if (kind === 'dmn')
    return (await latest<DecisionDefinition>('decision-definitions', 'decisionDefinitionId')).map((one) =>
      target(one.decisionDefinitionId, one.name, one.decisionRequirementsKey),
    );
  return (await latest<ProcessDefinition>('process-definitions', 'processDefinitionId')).map((one) =>
    target(one.processDefinitionId, one.name, one.processDefinitionKey),
  );
}
