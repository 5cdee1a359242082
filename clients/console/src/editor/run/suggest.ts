// The variables that a process reads but does not set, as a first content of the start box.
import { FeelAnalyzer } from '@bpmn-io/feel-analyzer';
import { camundaBuiltins, camundaReservedNameBuiltins } from '@camunda/feel-builtins';
import { propertiesOf } from '../../difference/xml';
import { referencesTo } from '../../form/references';
import type { Variables } from '../../form/values';
import { sampleFor } from '../../pages/decisions/sample';
import type { TextFile } from '../editing';
import { all, decisionsOf, parse } from './draft';
import { fieldsOf, formIn, rootOf } from './fields';

interface Read {
  name: string;
  type?: string;
  entries?: Read[];
}

const analyzer = new FeelAnalyzer({
  parserDialect: 'camunda',
  builtins: camundaBuiltins,
  reservedNameBuiltins: camundaReservedNameBuiltins,
});

const EMPTY: Record<string, unknown> = { Number: 0, String: '', Boolean: false, List: [] };
const OF_ENGINE = /^(camunda|loopCounter|numberOf\w*Instances|toolCall\w*|adHocSubProcessElements)$/;
/** Texts that are not FEEL, and expressions that read the result of their element. */
const NO_INPUT =
  /(^|\.)(name|documentation)$|\.(header|property|userTaskForm|documentation|output)\b|(outputElement|completionCondition)$/;
const TARGETS = ['target', 'resultVariable', 'inputElement', 'outputCollection'];

function valueOf({ type, entries }: Read): unknown {
  if (type === 'Context') return Object.fromEntries((entries ?? []).map((one) => [one.name, valueOf(one)]));
  return EMPTY[type ?? ''] ?? null;
}

const isContext = (value: unknown): value is Variables =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Keeps what either knows about a variable. */
function merged(one: unknown, other: unknown): unknown {
  if (!isContext(one) || !isContext(other)) return one ?? other ?? null;
  const members = new Map(Object.entries(one));
  for (const [name, value] of Object.entries(other)) members.set(name, merged(members.get(name), value));
  return Object.fromEntries(members);
}

function readsOf(text: string, place: string): Variables {
  const expression = text.trimStart().slice(1);
  const { valid, inputs = [] } = analyzer.analyzeExpression(expression) as { valid: boolean; inputs?: Read[] };
  // The analyzer also takes the property of a function's result for a variable.
  const reads = inputs.filter(({ name }) => valid && referencesTo(name, expression, { lists: 0 }).length);
  const type = /inputCollection$/.test(place) ? 'List' : /^conditionExpression/.test(place) ? 'Boolean' : undefined;
  return Object.fromEntries(
    reads.map((one) => [one.name, valueOf(one.name === expression.trim() ? { ...one, type } : one)]),
  );
}

/** Includes what its decisions read, and leaves out what the forms of its tasks write, as far as `others` have them. */
export function suggestedFor(xml: string, processId: string, others: TextFile[]): Variables {
  const process = all(parse(xml), 'process').find(({ id }) => id === processId);
  if (!process) return {};
  const inside = all(process, '*');
  const valuesOf = (name: string, elements = inside) => elements.flatMap((one) => one.getAttribute(name) ?? []);
  const textsOf = (ending: string) =>
    others.filter(({ name }) => name.toLowerCase().endsWith(ending)).map(({ text }) => text);

  const expressions = inside
    .filter((one) => one.id && one.namespaceURI === process.namespaceURI)
    .flatMap((one) => [...propertiesOf(one).values()])
    .filter(({ place = 'name', value }) => value.trimStart().startsWith('=') && !NO_INPUT.test(place));
  const decisionIds = valuesOf('decisionId');
  const decisions = textsOf('.dmn')
    .filter((text) => decisionIds.some((id) => text.includes(id)))
    .flatMap(decisionsOf)
    .filter(({ id }) => decisionIds.includes(id));
  const reads = [...expressions.map(({ value, place = '' }) => readsOf(value, place)), ...decisions.map(sampleFor)];

  const formIds = valuesOf(
    'formId',
    all(process, 'userTask').flatMap((task) => all(task, 'formDefinition')),
  );
  const forms = textsOf('.form')
    .map(formIn)
    .filter((form) => form && formIds.includes(form.id));
  // A mapping such as `amount` to `amount` passes a variable on.
  const setting = inside.filter(
    (one) => one.getAttribute('source')?.replace(/^=\s*/, '').trim() !== (one.getAttribute('target') ?? ''),
  );
  const written = new Set(
    [...TARGETS.flatMap((name) => valuesOf(name, setting)), ...forms.flatMap((form) => fieldsOf(form))].map(rootOf),
  );
  return Object.fromEntries(
    Object.entries(reads.reduce(merged, {}) as Variables).filter(
      ([name]) => !written.has(name) && !OF_ENGINE.test(name),
    ),
  );
}
