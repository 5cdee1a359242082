// Forms and processes for the tests of forms.

const options = (...values) => values.map((value) => ({ label: value.toUpperCase(), value }));

/** A form's file. Components get ids. */
export function form(id, components) {
  let count = 0;
  const named = (one) => ({ id: `c${count++}`, ...one, components: one.components?.map(named) });
  return JSON.stringify({ type: 'default', id, schemaVersion: 19, components: components.map(named) });
}

const process = (id, start, rest) => `<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"
    id="${id}-file" targetNamespace="test">
  <process id="${id}" isExecutable="true">
    <startEvent id="start"><extensionElements>${start}</extensionElements></startEvent>
    <sequenceFlow id="flow" sourceRef="start" targetRef="task"/>
    <userTask id="task" name="Fill in"><extensionElements><zeebe:userTask/>${rest}</extensionElements></userTask>
  </process>
</definitions>`;

/** A process with one task, which has the form of the same id. */
export const withTask = (id) => process(id, '', `<zeebe:formDefinition formId="${id}"/>`);
export const withStartForm = (id) => process(id, `<zeebe:formDefinition formId="${id}"/>`, '');
export const withEmbeddedStartForm = (id, schema) =>
  process(id, '<zeebe:formDefinition formKey="camunda-forms:bpmn:own"/>', '').replace(
    '<startEvent',
    `<extensionElements><zeebe:userTaskForm id="own">${schema}</zeebe:userTaskForm></extensionElements><startEvent`,
  );
export const withoutForm = (id) => process(id, '', '');

export const PIXEL =
  'data:image/png;base64,iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==';

const half = (row) => ({ row, columns: 8 });

/** Each type of component that takes a value, and those that only divide. */
export const INPUTS = [
  { type: 'textfield', key: 'name', label: 'Name', layout: half('a'), validate: { required: true } },
  {
    type: 'number',
    key: 'price',
    label: 'Price',
    layout: half('a'),
    appearance: { prefixAdorner: 'EUR', suffixAdorner: 'thousand' },
  },
  { type: 'textarea', key: 'remark', label: 'Remark', description: 'For the buyer' },
  { type: 'expression', key: 'total', expression: '=price * quantity', computeOn: 'change' },
  { type: 'expression', key: 'greeting', expression: '="Dear " + name', computeOn: 'presubmit' },
  { type: 'text', text: 'Total: {{total}}' },
  {
    type: 'textfield',
    key: 'reason',
    label: 'Why',
    validate: { required: true },
    conditional: { hide: '=total <= 100' },
  },
  { type: 'separator' },
  { type: 'datetime', subtype: 'date', key: 'day', dateLabel: 'Day', layout: { row: 'b' } },
  {
    type: 'datetime',
    subtype: 'time',
    key: 'hour',
    timeLabel: 'Hour',
    use24h: true,
    timeInterval: 15,
    timeSerializingFormat: 'no_timezone',
    layout: { row: 'b' },
  },
  {
    type: 'datetime',
    subtype: 'datetime',
    key: 'meeting',
    dateLabel: 'Meeting on',
    timeLabel: 'Meeting at',
    use24h: true,
    timeInterval: 15,
    timeSerializingFormat: 'utc_offset',
  },
  { type: 'checkbox', key: 'urgent', label: 'Urgent' },
  { type: 'checklist', key: 'extras', label: 'Extras', values: options('box', 'card'), layout: { row: 'c' } },
  { type: 'radio', key: 'size', label: 'Size', values: options('small', 'large'), layout: { row: 'c' } },
  { type: 'select', key: 'colour', label: 'Colour', values: options('red', 'green') },
  { type: 'select', key: 'country', label: 'Country', searchable: true, valuesKey: 'countries' },
  { type: 'taglist', key: 'tags', label: 'Tags', values: options('one', 'two', 'three') },
  { type: 'spacer', height: 10 },
  { type: 'filepicker', key: 'receipt', label: 'Receipt', multiple: true },
  {
    type: 'group',
    path: 'customer',
    label: 'Customer',
    showOutline: true,
    components: [{ type: 'textfield', key: 'city', label: 'City' }],
  },
  list('lines', [{ type: 'textfield', key: 'what', label: 'What' }]),
  { type: 'textfield', key: 'fixed', label: 'Fixed', disabled: true },
  { type: 'button', action: 'submit', label: 'Send', layout: { row: 'd' } },
  { type: 'button', action: 'reset', label: 'Begin again', layout: { row: 'd' } },
];

export function list(path, components) {
  return {
    type: 'dynamiclist',
    path,
    label: path,
    isRepeating: true,
    allowAddRemove: true,
    showOutline: true,
    components,
  };
}

/** Each type of component that shows something. */
export const SHOWN = [
  {
    type: 'text',
    text: `# Order

Amounts < 100 need no approval, amounts > 5000 need two. A List<String> is <b>fine</b>.

* Ask <boss@example.com>
* Read the [rules](https://example.com/rules/{{id}})

{{#if urgent}}Urgent!{{/if}}

{{#loop items}}{{name}}; {{/loop}}

![Logo](https://images.example.com/logo.png)`,
  },
  { type: 'text', text: 'Customer wrote: {{note}}' },
  { type: 'text', text: '="## Dear " + items[1].name' },
  {
    type: 'html',
    content: `<style>p { font-weight: 700 }</style><p style="color: rgb(0, 90, 0)">Quoted: {{note}}</p>
      <img src="https://images.example.com/seal.png" alt="Seal">`,
  },
  {
    type: 'table',
    label: 'Items',
    dataSource: '=items',
    columns: [
      { label: 'Name', key: 'name' },
      { label: 'Number', key: 'number' },
    ],
  },
  { type: 'image', source: PIXEL, alt: 'Dot' },
  { type: 'image', source: 'https://images.example.com/photo.png', alt: 'Photo' },
  { type: 'iframe', url: 'https://maps.example.com/', label: 'Map' },
  { type: 'image', source: 'https://allowed.example.com/dot.png', alt: 'Allowed dot' },
  { type: 'iframe', url: 'https://allowed.example.com/page', label: 'Allowed page', height: 60 },
  { type: 'documentPreview', label: 'Invoice', dataSource: '=invoice' },
];

export const RULES = [
  { type: 'datetime', subtype: 'date', key: 'until', dateLabel: 'Until', disallowPassedDates: true },
  {
    type: 'textfield',
    key: 'code',
    label: 'Code',
    validate: { pattern: '^[A-Z]{2}$', patternErrorMessage: 'Two capitals' },
  },
  { type: 'number', key: 'amount', label: 'Amount', increment: '5' },
  { type: 'filepicker', key: 'receipt', label: 'Receipt', validate: { required: true } },
  {
    ...list('lines', [{ type: 'textfield', key: 'what', label: 'What', validate: { required: true } }]),
    nonCollapsedItems: 1,
  },
];

export const KEPT = [
  { type: 'number', key: 'account', label: 'Account' },
  { type: 'number', key: 'share', label: 'Share' },
  { type: 'number', key: 'typed', label: 'Typed' },
  { type: 'filepicker', key: 'receipt', label: 'Receipt', validate: { required: true } },
  list('lines', [{ type: 'textfield', key: 'what', label: 'What' }]),
  list('notes', [{ type: 'textfield', key: 'note', label: 'Note' }]),
];

/** Has what form-js does not write back: a newer version, long numbers, an unknown component, and fields without defaults. */
export const UNUSUAL_FORM = `{
\t"id": "unusual", "schemaVersion": 99, "owner": {"_path": "sales", "account": 9007199254740993},
\t"components": [
\t\t{"id": "account", "type": "number", "key": "account", "label": "Account", "validate": {"max": 9223372036854775807}},
\t\t{"id": "stars", "type": "rating", "key": "stars", "scale": {"steps": 5}},
\t\t{"type": "select", "key": "bank", "values": [{"label": "A", "value": 9007199254740995}]}
\t]
}`;
