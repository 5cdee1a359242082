// Says in words what a filter selects. It reads the filter that is sent, not what was typed, so it cannot differ from it.
import type { VariableFilter } from './grammar';

const LABELS: Record<string, string> = {
  processDefinitionId: 'process',
  processDefinitionVersion: 'version',
  processDefinitionKey: 'process definition key',
  tenantId: 'tenant',
  errorMessage: 'error message',
  variableValue: 'any variable',
  elementId: 'element',
  elementInstanceState: 'state of the element',
  businessId: 'business id',
  tags: 'tag',
  traceId: 'trace id',
  startDate: 'start time',
  endDate: 'end time',
  dueDate: 'due time',
  processInstanceKey: 'instance key',
  parentProcessInstanceKey: 'key of the calling instance',
  incidentErrorHashCode: 'error group',
  incidentErrorPattern: 'error pattern',
  incidentElementId: 'element with the incident',
  batchOperationKey: 'batch operation',
};
const ORDERS: Record<string, string> = { $gt: 'greater than', $gte: 'at least', $lt: 'less than', $lte: 'at most' };
const TIME_ORDERS: Record<string, string> = { $gt: 'after', $gte: 'at or after', $lt: 'before', $lte: 'at or before' };
const TYPES: Record<string, string> = {
  '"': 'the text ',
  '[': 'the list ',
  '{': 'the object ',
  t: 'the boolean ',
  f: 'the boolean ',
  n: '',
};
const MOST_LISTED = 5;

/** One line for each condition; all must hold. */
export function describeFilter(filter: object): string[] {
  return Object.entries(filter).flatMap(([field, value]: [string, unknown]) => {
    if (value === undefined) return [];
    if (field === 'variables') return (value as VariableFilter[]).map(describeVariable);
    if (field === 'hasIncident') return value ? 'has an incident' : 'has no incident';
    if (field === '$or') return (value as object[]).map((one) => describeFilter(one).join(' and ')).join(', or ');
    const label = LABELS[field] ?? field;
    if (typeof value !== 'object' || Array.isArray(value))
      return [value].flat().map((one) => `${label} is ${JSON.stringify(one)}`);
    return Object.entries(value ?? {}).map(([operator, operand]) => `${label} ${describeOperator(operator, operand)}`);
  });
}

function describeOperator(operator: string, operand: unknown) {
  if (operator === '$like') return `matches the pattern "${String(operand)}"`;
  if (operator === '$containsIgnoreCase') return `contains ${JSON.stringify(operand)}, ignoring case`;
  if (operator === '$eq') return `is ${JSON.stringify(operand)}`;
  if (TIME_ORDERS[operator]) return `is ${TIME_ORDERS[operator]} ${String(operand)}`;
  if (!['$in', '$notIn'].includes(operator) || !Array.isArray(operand)) return `${operator} ${JSON.stringify(operand)}`;
  const more = operand.length - MOST_LISTED;
  return `is ${operator === '$notIn' ? 'not ' : ''}${operand.length > 1 ? 'one of ' : ''}${operand.slice(0, MOST_LISTED).join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
}

/** With the type of each value, in the same words as the command line. */
export function describeVariable(entry: VariableFilter) {
  const subject = `variable ${JSON.stringify('path' in entry ? entry.path : entry.name)}`;
  const [operator = '', operand] = Object.entries(entry.value)[0] ?? [];
  if (operator === '$exists') return `${subject} ${operand ? 'exists' : 'does not exist'}`;
  if (operator === '$like') return `${subject} ${describeOperator(operator, operand)}`;
  const values = ([operand].flat() as string[]).map((json) => (TYPES[json.charAt(0)] ?? 'the number ') + json);
  if (operator === '$in') return `${subject} is ${values.join(' or ')}`;
  if (operator === '$notIn') return `${subject} exists and is not ${values.join(' and not ')}`;
  return `${subject} is ${ORDERS[operator]} ${values[0]}`;
}
