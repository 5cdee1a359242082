// How an element names the form, decision or process that it calls.
import type { Element } from 'bpmn-js/lib/model/Types';
import type { Kind } from '../editing';
import { extensionOf, extensionsOf, type Services, setExtension } from './extensions';
import { variableFor } from './names';

export interface Call {
  kind: Kind;
  noun: string;
  /** The extension element, and its attribute that holds the ID. */
  type: string;
  attribute: string;
}

const FORM: Call = { kind: 'form', noun: 'form', type: 'zeebe:FormDefinition', attribute: 'formId' };

/** By the ID of their group in the properties panel. */
export const CALLS: Record<string, Call> = {
  form: FORM,
  calledDecision: { kind: 'dmn', noun: 'decision', type: 'zeebe:CalledDecision', attribute: 'decisionId' },
  calledElement: { kind: 'bpmn', noun: 'process', type: 'zeebe:CalledElement', attribute: 'processId' },
};

/** An ID, an expression, or nothing. */
export const calledId = (element: Element, { type, attribute }: Call): string =>
  extensionOf(element, type)?.[attribute] ?? '';

/** Linking a form would delete an embedded or external one. */
export function hasOtherForm(element: Element) {
  const form = extensionOf(element, FORM.type);
  return !!form && form.formId === undefined && (form.formKey ?? form.externalReference) !== undefined;
}

/** A decision also needs a result variable. One that exists stays, because the process may read it. */
export function link(services: Services, element: Element, call: Call, id: string) {
  const needsResult = call.kind === 'dmn' && !extensionOf(element, call.type)?.resultVariable;
  const result = needsResult && { resultVariable: variableFor(id) || 'result' };
  setExtension(services, element, call.type, { [call.attribute]: id, ...result });
}

/** The forms on the way to this element whose fields become variables, the nearest first. */
export function formsBefore(element: Element) {
  const before = new Set([element]);
  for (const one of before) for (const { source } of one.incoming) if (source) before.add(source as Element);
  const hasOutputs = (one: Element) => extensionsOf(one.businessObject, 'zeebe:IoMapping')[0]?.outputParameters?.length;
  return [...before].flatMap((one) => (!hasOutputs(one) && calledId(one, FORM)) || []);
}
