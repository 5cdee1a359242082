// A template can change the type of its element. The editor does not offer one whose type has no place for what the
// element does. You can still change the type first.
import { eventDefinitionOf, hasTypeOf, modelOf, type Part, type Template, type Templates } from './template';

function fits(element: Part & { incoming?: { source: Part }[] }, template: Template) {
  const model = modelOf(element);
  const { value: type, eventDefinition } = template.elementType ?? {};
  if (!type || hasTypeOf(element, template)) return true;
  // An event subprocess needs the trigger of its start event.
  if (model.get('triggeredByEvent')) return type === model.$type;
  if (model.$type === 'bpmn:StartEvent' && model.$parent?.get('triggeredByEvent')) return !!eventDefinition;
  // These would lose their sequence flow or association.
  if (element.incoming?.some(({ source }) => modelOf(source).$type === 'bpmn:EventBasedGateway'))
    return type === model.$type;
  if (model.$type === 'bpmn:BoundaryEvent') return eventDefinitionOf(element) !== 'bpmn:CompensateEventDefinition';
  // An event that sends something does not become one that waits.
  return !(model.$type === 'bpmn:IntermediateThrowEvent' && eventDefinitionOf(element) && type !== model.$type);
}

function limitOffers(templates: Templates) {
  const getLatest = templates.getLatest.bind(templates);
  templates.getLatest = (of, options) =>
    getLatest(of, options)?.filter((template) => !of || typeof of === 'string' || fits(of, template));
}

export const FittingTemplatesModule = { __init__: [['elementTemplates', limitOffers]] };
