// Writes models for Operaton and Camunda 7, briefly.

const SCHEMAS = `http://${process.env.ENGINE === 'camunda7' ? 'camunda' : 'operaton'}.org/schema/1.0`

const element = (tag) => (id, attributes = '', inside = '') => `<${tag} id="${id}" ${attributes}>${inside}</${tag}>`
const expression = (tag, text) => `<${tag} xsi:type="tFormalExpression">${text}</${tag}>`

export const start = element('startEvent')
export const end = element('endEvent')
export const user = element('userTask')
export const rule = element('businessRuleTask')
export const parallel = element('parallelGateway')
export const inclusive = element('inclusiveGateway')
export const exclusive = element('exclusiveGateway')
export const eventBased = element('eventBasedGateway')
export const sub = (id, attributes, ...inside) => element('subProcess')(id, attributes, inside.join('\n'))
export const eventSub = (id, ...inside) => sub(id, 'triggeredByEvent="true"', ...inside)
export const task = (id, attributes = '', inside = '') =>
  element('serviceTask')(id, `c:type="external" c:topic="work" ${attributes}`, inside)
export const call = (id, called, inside = '') => element('callActivity')(id, `calledElement="${called}"`, inside)
export const receive = (id, name) => element('receiveTask')(id, `messageRef="${name}"`)
export const wait = (id, definition, attributes = '') => element('intermediateCatchEvent')(id, attributes, definition)
export const fire = (id, definition) => element('intermediateThrowEvent')(id, '', definition)
export const edge = (id, of, definition, interrupts = true, attributes = '') =>
  element('boundaryEvent')(id, `attachedToRef="${of}" cancelActivity="${interrupts}" ${attributes}`, definition)

export const message = (name) => `<messageEventDefinition messageRef="${name}"/>`
export const signal = (name) => `<signalEventDefinition signalRef="${name}"/>`
export const condition = (text) => `<conditionalEventDefinition>${expression('condition', text)}</conditionalEventDefinition>`
export const after = (text) => `<timerEventDefinition>${expression('timeDuration', text)}</timerEventDefinition>`
export const every = (text) => `<timerEventDefinition>${expression('timeCycle', text)}</timerEventDefinition>`
export const COMPENSATE = '<compensateEventDefinition/>'

/** The activity `of` is undone by the task `handler`. */
export const undoneBy = (of, handler) =>
  edge(`${of}-undone`, of, COMPENSATE) + task(handler, 'isForCompensation="true"')
export const association = (of, handler) =>
  `<association id="${of}-to-${handler}" sourceRef="${of}-undone" targetRef="${handler}" associationDirection="One"/>`

export const extensions = (...inside) => `<extensionElements>${inside.join('')}</extensionElements>`
export const mappings = (inputs, outputs = {}) => {
  const parameters = (tag, all) => Object.entries(all).map(([name, value]) => `<c:${tag} name="${name}">${value}</c:${tag}>`).join('')
  return `<c:inputOutput>${parameters('inputParameter', inputs)}${parameters('outputParameter', outputs)}</c:inputOutput>`
}
export const forEach = (list, sequential, attributes = '') =>
  `<multiInstanceLoopCharacteristics isSequential="${sequential}" c:collection="\${${list}}" c:elementVariable="item" ${attributes}/>`
export const times = (count, sequential) =>
  `<multiInstanceLoopCharacteristics isSequential="${sequential}">${expression('loopCardinality', count)}</multiInstanceLoopCharacteristics>`

/** Sequence flows along paths such as "start a b end". The flow from a to b has the id a-b. */
export const flows = (...paths) =>
  paths.flatMap((path) => path.split(' ').slice(1).map((to, i) => flow(path.split(' ')[i], to))).join('\n')
export const flow = (from, to, when) =>
  `<sequenceFlow id="${from}-${to}" sourceRef="${from}" targetRef="${to}">${when ? expression('conditionExpression', when) : ''}</sequenceFlow>`

/** A file with one process, and the messages and signals that it names. */
export function model(id, ...inside) {
  const body = inside.join('\n')
  const named = (tag) => [...new Set([...body.matchAll(new RegExp(`${tag}Ref="([^"]+)"`, 'g'))].map((match) => match[1]))]
    .map((name) => `<${tag} id="${name}" name="${name}"/>`).join('')
  return [`${id}.bpmn`, `<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:c="${SCHEMAS}/bpmn"
  xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" id="of-${id}" targetNamespace="http://example.com">
${named('message')}${named('signal')}
<process id="${id}" isExecutable="true">
${body}
</process>
</definitions>`]
}

/** A file with one decision, which gives a text if n is above 0. */
export const decision = (id, result) => [`${id}.dmn`, `<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="of-${id}" name="${id}" namespace="http://example.com">
<decision id="${id}" name="${id}"><decisionTable id="table">
<input id="in"><inputExpression id="of-in" typeRef="integer"><text>n</text></inputExpression></input>
<output id="out" name="grade" typeRef="string"/>
<rule id="rule"><inputEntry id="if"><text>&gt; 0</text></inputEntry><outputEntry id="then"><text>"${result}"</text></outputEntry></rule>
</decisionTable></decision>
</definitions>`]
