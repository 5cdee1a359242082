// The properties panel of an element that has a template. The library would hide all that the template does not show,
// and everything if it does not know the template.
import translate from 'diagram-js/lib/i18n/translate/translate';
import { OWN_TEMPLATES } from './own';
import { isPolicyProperty, RETRY_GROUP } from './retry-policy';
import {
  activeProperties,
  bindsExtension,
  extensionOf,
  extensionsOf,
  hasTypeOf,
  LISTS,
  modelOf,
  type Part,
  type Property,
  type Template,
  type Templates,
  unbound,
} from './template';

interface Group {
  id: string;
  items?: unknown[];
}

interface Provider {
  getGroups(element: Part): (groups: Group[]) => Group[];
}

/** The groups that edit an extension element which is not a list. */
const GROUPS: Record<string, string[]> = {
  'zeebe:TaskDefinition': ['taskDefinition'],
  'zeebe:JobPriorityDefinition': ['jobPriorityDefinition'],
  'zeebe:CalledDecision': ['calledDecision'],
  'zeebe:CalledElement': ['calledElement'],
  'zeebe:Script': ['script'],
  'zeebe:FormDefinition': ['form'],
  'zeebe:AssignmentDefinition': ['assignmentDefinition'],
  'zeebe:TaskSchedule': ['assignmentDefinition'],
  'zeebe:PriorityDefinition': ['assignmentDefinition'],
};

const TEXTS = new Map([
  ['Not found', 'Not installed'],
  [
    'The template applied was not found. Therefore, its properties cannot be shown. Unlink to access the data.',
    'The editor does not have this template. You can still edit the properties, and the element stays linked to it.',
  ],
]);

const isForm = ({ id }: Group) => id.startsWith('ElementTemplates__CustomProperties');

/** Our template for the connector that the element uses. */
function connectorTemplate(templates: Templates, element: Part) {
  const typeIn = ({ properties }: Template) =>
    properties.find((one) => one.type === 'Hidden' && (one.binding.property === 'type' || isInbound(one)));
  const found = OWN_TEMPLATES.filter((template) => {
    const type = typeIn(template);
    return type && templates.getPropertyValue(element, type) === type.value;
  });
  // A job's form fits any element that has the job.
  return found.find((one) => hasTypeOf(element, one)) ?? found.find((one) => !isInbound(typeIn(one)!));
}

const isInbound = ({ binding }: Property) => binding.name === 'inbound.type';

/** Another template may have written a value that we do not offer, or none. A list must not show a different one. */
function withCurrentChoices(templates: Templates, element: Part, template: Template): Template {
  const properties = template.properties.map((property) => {
    const { choices } = property;
    if (!choices) return property;
    const value = String(templates.getPropertyValue(element, property) ?? '');
    if (choices.some((one) => one.value === value)) return property;
    return { ...property, choices: [{ name: value || 'Not set', value }, ...choices] };
  });
  return { ...template, properties };
}

/** The plain groups for the settings that the element has and the properties do not bind. */
function groupsOfUnbound(element: Part, properties: Property[], plain: Group[]) {
  const others = extensionsOf(element).filter(({ $type }) => !bindsExtension(properties, $type));
  const ids = [RETRY_GROUP, ...others.flatMap(({ $type }) => GROUPS[$type] ?? [])];
  return plain.flatMap((group) => {
    const list = LISTS.find((one) => one.group === group.id);
    if (!list) return ids.includes(group.id) ? group : [];
    const all = extensionOf(element, list.extension)?.get<Part[]>(list.name) ?? [];
    const rest = unbound(properties, list, all).filter((one) => !isPolicyProperty(one));
    return rest.length ? { ...group, items: group.items?.filter((_, at) => rest.includes(all[at]!)) } : [];
  });
}

function showUnbound(provider: Provider, templates: Templates) {
  const { getGroups } = provider;

  /** The fields of a template that is not applied. Each of them changes only its own value. */
  function formOf(element: Part, template: Template) {
    const pretended = Object.create(templates, { get: { value: () => template } });
    return getGroups
      .call(
        Object.create(provider, { _elementTemplates: { value: pretended } }),
        element,
      )([])
      .filter(isForm);
  }

  provider.getGroups = (element) => (plain) => {
    const shown = getGroups.call(provider, element)(plain);
    if (!modelOf(element).get('zeebe:modelerTemplate')) return shown;
    const applied = templates.get(element);
    const template = applied ?? connectorTemplate(templates, element);
    const form = template && !applied ? formOf(element, withCurrentChoices(templates, element, template)) : [];
    const more = template ? groupsOfUnbound(element, activeProperties(templates, element, template), plain) : plain;
    const end = shown.findLastIndex(({ id }) => id.startsWith('ElementTemplates__')) + 1;
    const head = shown.slice(0, end);
    const tail = plain.flatMap(({ id }) => [...shown, ...more].find((one) => one.id === id) ?? []);
    return [...head, ...form, ...tail.filter((one) => !head.includes(one))];
  };
}

export const ShowUnboundModule = {
  __init__: [['elementTemplatesPropertiesProvider', 'elementTemplates', showUnbound]],
  translate: ['value', (text: string, values?: Record<string, string>) => translate(TEXTS.get(text) ?? text, values)],
};
