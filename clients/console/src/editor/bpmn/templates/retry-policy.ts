// The group "Retry policy" of the properties panel, which edits the extension properties `skep.retry.*`.
import { Group, isTextFieldEntryEdited, TextFieldEntry } from '@bpmn-io/properties-panel';
import { useService } from 'bpmn-js-properties-panel';
import { POLICY } from './own';
import { type Commands, extensionOf, extensionsOf, modelOf, type Part, UPDATE } from './template';

interface Factory {
  create(type: string, values: object): Part;
}

interface Field {
  id: string;
  element: Part;
  label?: string;
  description?: string;
  name: string;
  /** Which of the properties with this name. */
  index: number;
}

export const RETRY_GROUP = 'retryPolicy';

/** The only property that can be repeated. */
const NO_RETRY_ON = 'skep.retry.noRetryOn';

/** After the plain groups are there, and before the library chooses those for an element with a template. */
const PRIORITY = 400;

const WITH_JOBS = ['bpmn:Process', 'bpmn:SubProcess', 'bpmn:ServiceTask', 'bpmn:SendTask'];
const JOB_EXTENSIONS = ['zeebe:TaskDefinition', 'zeebe:ExecutionListeners', 'zeebe:TaskListeners'];

export const isPolicyProperty = (item: Part) =>
  item.$type === 'zeebe:Property' && POLICY.some(({ binding }) => binding.name === item.get('name')?.trim());

/** A pool stands for its process. */
const ownerOf = (element: Part) => modelOf(element).get<Part | undefined>('processRef') ?? modelOf(element);

const propertiesOf = (owner: Part) => extensionOf(owner, 'zeebe:Properties')?.get<Part[]>('properties') ?? [];

const named = (owner: Part, name: string) => propertiesOf(owner).filter((one) => one.get('name')?.trim() === name);

const takesPolicy = (owner: Part) =>
  WITH_JOBS.some((type) => owner.$instanceOf?.(type)) ||
  (owner.$type === 'bpmn:UserTask' && !extensionOf(owner, 'zeebe:UserTask')) ||
  extensionsOf(owner).some(({ $type }) => JOB_EXTENSIONS.includes($type)) ||
  propertiesOf(owner).some(isPolicyProperty);

/** The one object to update, and its new values. An empty value removes the property, and then any empty container. */
function change(factory: Factory, { element, name, index }: Field, value: string): [Part, object] | undefined {
  const owner = ownerOf(element);
  const property = named(owner, name)[index];
  const extensions = owner.get<Part | undefined>('extensionElements');
  const list = extensionOf(owner, 'zeebe:Properties');
  if (property && value) return [property, { value }];
  if (property) {
    const properties = propertiesOf(owner).filter((one) => one !== property);
    const values = extensionsOf(owner).filter((one) => one !== list);
    if (properties.length) return [list!, { properties }];
    return values.length ? [extensions!, { values }] : [owner, { extensionElements: undefined }];
  }
  if (!value) return undefined;
  const create = (type: string, parent: Part, values = {}) =>
    Object.assign(factory.create(type, values), { $parent: parent });
  const outer = extensions ?? create('bpmn:ExtensionElements', owner);
  const inner = list ?? create('zeebe:Properties', outer);
  const properties = [...propertiesOf(owner), create('zeebe:Property', inner, { name, value })];
  if (list) return [list, { properties }];
  const values = [...extensionsOf(owner), Object.assign(inner, { properties })];
  return extensions ? [extensions, { values }] : [owner, { extensionElements: Object.assign(outer, { values }) }];
}

function PolicyField(field: Field) {
  const { id, element, label, description, name, index } = field;
  const commands: Commands = useService('commandStack');
  const factory: Factory = useService('bpmnFactory');
  return TextFieldEntry({
    id,
    element,
    label,
    description,
    debounce: useService('debounceInput'),
    getValue: () => named(ownerOf(element), name)[index]?.get('value'),
    setValue(value = '') {
      const [moddleElement, properties] = change(factory, field, value) ?? [];
      if (moddleElement) commands.execute(UPDATE, { element, moddleElement, properties });
    },
  });
}

function groupOf(owner: Part) {
  const entries = POLICY.flatMap(({ label, description, binding }) => {
    const name = binding.name!;
    const length = name === NO_RETRY_ON ? named(owner, name).length + 1 : 1;
    return Array.from({ length }, (_, index) => ({
      id: `${name.replaceAll('.', '-')}-${index}`,
      component: PolicyField,
      isEdited: isTextFieldEntryEdited,
      name,
      index,
      ...(index ? { label: 'Also do not retry on' } : { label, description }),
    }));
  });
  return { id: RETRY_GROUP, label: 'Retry policy', component: Group, entries };
}

function addRetryPolicy(panel: { registerProvider(priority: number, provider: object): void }) {
  panel.registerProvider(PRIORITY, {
    getGroups: (element: Part) => (groups: { id: string }[]) => {
      const owner = ownerOf(element);
      if (!takesPolicy(owner)) return groups;
      const afterJob = groups.findIndex(({ id }) => id === 'taskDefinition') + 1;
      return groups.toSpliced(afterJob || groups.length, 0, groupOf(owner));
    },
  });
}

export const RetryPolicyModule = { __init__: [['propertiesPanel', addRetryPolicy]] };
