// Offers the fields of linked forms and the variables of a real instance in the FEEL editors.
import type Modeler from 'bpmn-js/lib/Modeler';
import type EventBus from 'diagram-js/lib/core/EventBus';
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { get, search, unlessForbidden } from '../../api/client';
import type { Form, ProcessInstance, Variable } from '../../api/types';
import { useLive } from '../../app/live';
import { NO_MASKS } from '../../app/masks';
import type { Component } from '../../form/schema';
import { kindOf } from '../../pages/editor/file';
import type { Editing } from '../editing';

/** As @bpmn-io/variable-resolver takes it. */
interface Suggestion {
  name: string;
  type: string;
  info?: string;
  isList?: boolean;
  entries?: Suggestion[];
}

interface Resolver {
  providers: object[];
  registerProvider: (provider: { getVariables: (element: { id: string }) => Suggestion[] | undefined }) => void;
  invalidateCache: () => void;
}

const MOST_VARIABLES = 200;
const MOST_LONG_VALUES = 5;
const MOST_KEYS = 100;
const MOST_LEVELS = 6;
const MOST_ITEMS = 10;
const FIELD_TYPES: Record<string, string> = {
  number: 'Number',
  checkbox: 'Boolean',
  checklist: 'List',
  taglist: 'List',
  filepicker: 'List',
  expression: 'Any',
};

const calm = { concerns: () => false, quiet: true };

function tryToParse<T>(json: string): T | undefined {
  try {
    return JSON.parse(json) as T;
  } catch {
    return undefined;
  }
}

const isContext = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

function suggest(name: string, value: unknown, level = 1): Suggestion {
  const isList = Array.isArray(value);
  const contexts = (isList ? value.slice(0, MOST_ITEMS) : [value]).filter(isContext);
  const members = level < MOST_LEVELS ? [...new Map(contexts.flatMap((one) => Object.entries(one)))] : [];
  const entries = members.slice(0, MOST_KEYS).map(([key, inner]) => suggest(key, inner, level + 1));
  if (contexts.length) return { name, type: 'Context', isList, entries };
  const type = { string: 'String', number: 'Number', boolean: 'Boolean' }[typeof value as string];
  return { name, type: isList ? 'List' : type && value !== NO_MASKS.mask ? type : 'Any' };
}

async function variablesOf({ processInstanceKey: key }: ProcessInstance, signal: AbortSignal) {
  const filter = { processInstanceKey: key, scopeKey: key };
  const { items } = await search<Variable>('variables', { filter, limit: MOST_VARIABLES, signal });
  const long = items.filter((one) => one.isTruncated && /^[[{]/.test(one.value)).slice(0, MOST_LONG_VALUES);
  return Promise.all(
    items.map(async (one) => {
      const { value } = long.includes(one) ? await get<Variable>(`variables/${one.variableKey}`, signal) : one;
      return { ...suggest(one.name, tryToParse(value)), info: `Variable of instance ${key}` };
    }),
  );
}

/** The resolver splits a name with dots into nested entries. */
function fieldsOf({ components }: Component): Suggestion[] {
  return (Array.isArray(components) ? components : []).flatMap((one): Suggestion[] => {
    if (one.key) return [{ name: one.key, type: FIELD_TYPES[one.type] ?? 'String' }];
    const entries = fieldsOf(one);
    if (!one.path) return entries;
    if (one.type === 'dynamiclist') return [{ name: one.path, type: 'Context', isList: true, entries }];
    return entries.map((entry) => ({ ...entry, name: `${one.path}.${entry.name}` }));
  });
}

async function deployedForm(formId: string, tenantId: string, signal: AbortSignal) {
  const query = { filter: { formId, tenantId, isLatestVersion: true }, limit: 1, signal };
  const [latest] = (await search<Form>('forms', query)).items;
  return latest && tryToParse<Component>((await get<Form>(`forms/${latest.formKey}`, signal)).schema ?? '');
}

const isInFeelField = () => Boolean(document.activeElement?.closest('.cm-content'));

/** Whether a FEEL field has had the focus. */
function useFeelFocus() {
  const [wasFocused, setFocused] = useState(false);
  useLayoutEffect(() => {
    const notice = () => isInFeelField() && setFocused(true);
    notice();
    addEventListener('focusin', notice);
    return () => removeEventListener('focusin', notice);
  }, []);
  return wasFocused;
}

/** Forms come from the other open files, or else from the cluster. */
export function useCompletion(
  { modeler, others, tenantId }: Editing,
  file: Document | null,
  instance: ProcessInstance | undefined,
) {
  const links = [...(file?.querySelectorAll('formDefinition[formId]') ?? [])].map((one) => ({
    elementId: one.parentElement?.parentElement?.id ?? '',
    formId: one.getAttribute('formId')!,
  }));
  const open = useMemo(() => {
    const forms = others.filter(({ name }) => kindOf(name) === 'form').map(({ text }) => tryToParse<Component>(text));
    return new Map(forms.map((form) => [form?.id, form]));
  }, [others]);
  const missing = [...new Set(links.map((one) => one.formId))].filter(
    (id) => id && !open.has(id) && !id.startsWith('='),
  );
  const deployed = useLive(
    (signal) => Promise.all(missing.map((id) => unlessForbidden(deployedForm(id, tenantId, signal), undefined))),
    [JSON.stringify(missing), tenantId],
    { ...calm, keep: true },
  ).data;
  // Variables can be personal data, and the audit log records who reads them.
  const isWanted = useFeelFocus();
  const variables = useLive(
    async (signal) => (instance && isWanted ? variablesOf(instance, signal) : undefined),
    [instance?.processInstanceKey, isWanted],
    calm,
  ).data;

  useLayoutEffect(() => {
    const byElement = new Map<string, Suggestion[]>();
    for (const { elementId, formId } of links) {
      const form = open.get(formId) ?? deployed?.find((one) => one?.id === formId);
      if (form)
        byElement.set(
          elementId,
          fieldsOf(form).map((one) => ({ ...one, info: `Field of the form ${formId}` })),
        );
    }
    if (instance && variables) byElement.set(instance.processDefinitionId, variables);
    return modeler ? provide(modeler, byElement) : undefined;
  }, [modeler, JSON.stringify(links), open, deployed, variables]);

  useLayoutEffect(() => {
    // A field that is already shown asks for its suggestions only on this event.
    if (variables && isInFeelField()) modeler?.get<EventBus>('eventBus').fire('commandStack.changed', {});
  }, [variables]);
}

/** Returns a function that removes the suggestions. */
function provide(modeler: Modeler, byElement: Map<string, Suggestion[]>) {
  const resolver = modeler.get<Resolver>('variableResolver');
  const provider = { getVariables: ({ id }: { id: string }) => byElement.get(id) };
  resolver.registerProvider(provider);
  return () => {
    resolver.providers = resolver.providers.filter((one) => one !== provider);
    resolver.invalidateCache();
  };
}
