// What Run reads from the models in the editor: their start events, forms and decisions.
import { get, search } from '../../api/client';
import type { Form } from '../../api/types';
import { readModel } from '../../pages/decisions/model';
import type { Editing, TextFile } from '../editing';
import { formIn } from './fields';

const EMBEDDED = 'camunda-forms:bpmn:';

export interface Start {
  processId: string;
  id: string;
  label: string;
  form: FormSource | null;
}

/** A linked form, or one that is embedded in its model. */
export type FormSource = { formId: string } | { schema: string };

export const parse = (xml: string) => new DOMParser().parseFromString(xml, 'text/xml');
export const all = (parent: Document | Element, name: string) => [...parent.getElementsByTagNameNS('*', name)];
const nameOf = (element: Element) => element.getAttribute('name')?.trim() || element.id;

/** The start events of the executable processes, those without a trigger first. */
export function startsOf(xml: string): Start[] {
  const processes = all(parse(xml), 'process').filter((one) =>
    /^(true|1)$/.test(one.getAttribute('isExecutable') ?? ''),
  );
  const hasTrigger = (event: Element) =>
    Number([...event.children].some((one) => /EventDefinition$/.test(one.localName)));
  return processes.flatMap((process) =>
    all(process, 'startEvent')
      .filter((event) => event.parentElement === process)
      .sort((a, b) => hasTrigger(a) - hasTrigger(b))
      .map((event) => {
        const formId = all(event, 'formDefinition')[0]?.getAttribute('formId');
        return {
          processId: process.id,
          id: event.id,
          label: processes.length > 1 ? `${nameOf(process)}: ${nameOf(event)}` : nameOf(event),
          form: formId ? { formId } : embeddedIn(event),
        };
      }),
  );
}

function embeddedIn(element: Element): FormSource | null {
  const key = all(element, 'formDefinition')[0]?.getAttribute('formKey');
  const schema = all(element.ownerDocument, 'userTaskForm')
    .find(({ id }) => EMBEDDED + id === key)
    ?.textContent.trim();
  return schema ? { schema } : null;
}

/** The form that the draft or another open model embeds for a user task. */
export function embeddedForm({ draft, others }: Editing, processId: string, taskId: string) {
  const task = [draft, ...others]
    .filter(({ text }) => text.includes(EMBEDDED))
    .flatMap(({ text }) => all(parse(text), 'process'))
    .filter(({ id }) => id === processId)
    .flatMap((process) => all(process, 'userTask'))
    .find(({ id }) => id === taskId);
  return task ? embeddedIn(task) : null;
}

/** The decisions of a file. Those that no other decision requires come first. */
export function decisionsOf(xml: string) {
  try {
    const { nodes } = readModel(xml);
    const required = new Set(nodes.flatMap(({ requires }) => requires.map(({ node }) => node)));
    return nodes
      .filter(({ kind }) => kind === 'decision')
      .sort((a, b) => Number(required.has(a)) - Number(required.has(b)));
  } catch {
    return [];
  }
}

/** The user tasks of these files that link a form. */
export const tasksWithForm = (files: TextFile[], formId: string) =>
  files
    .filter(({ name, text }) => /\.bpmn$/i.test(name) && text.includes(formId))
    .flatMap(({ text }) => all(parse(text), 'userTask'))
    .filter((task) => all(task, 'formDefinition')[0]?.getAttribute('formId') === formId)
    .map((task) => ({ processId: task.closest('process')?.id ?? '', id: task.id }));

/** The text of a form: from the open files with their unsaved changes, or else the latest deployed version. */
export async function schemaOf(source: FormSource, { others, tenantId }: Editing) {
  if ('schema' in source) return source.schema;
  const { formId } = source;
  const file = others.find(({ name, text }) => /\.form$/i.test(name) && formIn(text)?.id === formId);
  if (file) return file.text;
  const [deployed] = (await search<Form>('forms', { filter: { formId, tenantId, isLatestVersion: true } })).items;
  if (!deployed) throw new Error(`The form '${formId}' is neither in an open file nor deployed.`);
  return (await get<Required<Form>>(`forms/${deployed.formKey}`)).schema;
}
