// What the user has entered in Run. It is kept for each file until the page is reloaded or the user signs out.
import { session } from '../../app/session';
import { store, useStore } from '../../app/store';
import type { Variables } from '../../form/values';
import type { Editing } from '../editing';
import type { Taken } from './steps';

/** The content of a box of variables. */
export interface Sample {
  /** JSON, unless the user is still typing. */
  text: string;
  /** Such as `instance 2251799813685249`, while the values are those of a real one. */
  origin?: string;
  /** The variables of a real instance whose values are not available. */
  missing?: Missing[];
}

export interface Missing {
  name: string;
  reason: 'masked' | 'lost';
}

export interface Script {
  variables: Variables;
  /** Those of the start form, if the user has filled it in. */
  formFields?: string[];
  time: string;
  steps: Taken[];
}

export interface RunState {
  /** Undefined until the user has typed or chosen something. */
  sample?: Sample;
  /** Of the start event, or of the decision. */
  chosenId?: string;
  /** Undefined until a process is started. */
  script?: Script;
  /** What a decision is evaluated with. */
  evaluated?: Variables;
  /** What the run's user tasks last showed in their forms, by form ID. */
  atForms?: Record<string, Variables>;
}

const NEW: RunState = {};
const states = store(new Map<string, RunState>());
session.subscribe(() => session.get().state !== 'in' && states.set(new Map()));

const keyOf = ({ folder, tenantId }: Editing, name: string) => JSON.stringify([Boolean(folder), tenantId, name]);

/** The state of the open file, and a function that changes a part of it. */
export function useRunState(editing: Editing): [RunState, (change: RunState) => void] {
  const key = keyOf(editing, editing.draft.name);
  const update = (change: RunState) =>
    states.set(new Map(states.get()).set(key, { ...states.get().get(key), ...change }));
  return [useStore(states).get(key) ?? NEW, update];
}

/** The variables with which runs of other files have reached a form. */
export function useRunsAt(editing: Editing, formId: string) {
  return [...useStore(states)].flatMap(([key, { atForms }]) => {
    const fileName = (JSON.parse(key) as string[]).at(-1)!;
    const isRelated = key === keyOf(editing, fileName) && atForms && Object.hasOwn(atForms, formId);
    return isRelated ? [{ fileName, variables: atForms[formId]! }] : [];
  });
}

export const asText = (variables: Variables) =>
  Object.keys(variables).length ? JSON.stringify(variables, null, 2) : '';
