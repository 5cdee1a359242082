// Builds the properties of element templates. A field is required if it has `required`, and optional otherwise.

const words = (choices) => Object.entries(choices).map(([value, name]) => ({ name, value }));

function field(id, label, binding, { required, choices, type = choices ? 'Dropdown' : 'String', ...rest }) {
  const property = { id, label, type, binding, ...rest };
  if (choices) return { value: Object.keys(choices)[0], ...property, choices: words(choices) };
  if (required) return { ...property, constraints: { notEmpty: true, ...rest.constraints } };
  // An empty input mapping is null, which the connectors treat as unset.
  return type === 'Boolean' || binding.type === 'zeebe:input' ? property : { ...property, optional: true };
}

/** An input mapping. Its value is a text or a FEEL expression, unless it has `choices`, a label for each value. */
export const input = (name, label, options = {}) =>
  field(name, label, { type: 'zeebe:input', name }, options.choices ? options : { feel: 'optional', ...options });

/** An input mapping with a checkbox. */
export const flag = (name, label) => input(name, label, { type: 'Boolean', feel: 'static', value: false });

export const header = (key, label, options = {}) => field(key, label, { type: 'zeebe:taskHeader', key }, options);

export const property = (name, label, options = {}) => field(name, label, { type: 'zeebe:property', name }, options);

/** A required field with any other binding. */
export const bound = (id, label, binding, options = {}) => field(id, label, binding, { required: true, ...options });

export const hidden = (binding, value) => ({ type: 'Hidden', binding, value });

/** Shows and writes the fields only while the field `id` has one of the values. Calls can be nested. */
export const when = (id, values, ...fields) =>
  fields.flat().map((one) => {
    const allMatch = [{ property: id, oneOf: [values].flat() }, ...(one.condition?.allMatch ?? [])];
    return { ...one, condition: { allMatch } };
  });

/** A section of the properties panel. */
export const group = (label, ...fields) => ({ label, fields: fields.flat() });

export const REQUIRED = { required: true };
export const EXPRESSION = { type: 'Text', feel: 'required' };
export const SECRET = { placeholder: '{{secrets.NAME}}' };
export const REQUIRED_SECRET = { ...SECRET, required: true };
export const DOCUMENTS = { feel: 'required', description: 'A list of documents' };

/** The kinds of element that a template can be for. */
export const element = (type, { from = [type], message = false } = {}) => ({
  appliesTo: from.map((name) => `bpmn:${name}`),
  elementType: { value: `bpmn:${type}`, ...(message && { eventDefinition: 'bpmn:MessageEventDefinition' }) },
});

export const SERVICE_TASK = element('ServiceTask', { from: ['Task'] });

/** A whole template. `id` is also the name of its file. */
export function template({ id, name, version = 1, ...rest }, ...groups) {
  const idOf = ({ label }) => label.toLowerCase().replaceAll(' ', '-');
  return {
    $schema: 'https://unpkg.com/@camunda/zeebe-element-templates-json-schema/resources/schema.json',
    id: `io.skep.${id}`,
    name: `Skep: ${name}`,
    version,
    ...rest,
    groups: groups.map((one) => ({ id: idOf(one), label: one.label })),
    properties: groups.flatMap((one) => one.fields.map((each) => ({ ...each, group: idOf(one) }))),
  };
}
