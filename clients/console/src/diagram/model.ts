// What a BPMN file says about its elements. It needs no viewer, so pages can ask without loading one.
import { outlineOf } from './outline';

/** What an element waits for or calls, as the model says it. */
export type Details = Partial<
  Record<'timeDuration' | 'timeDate' | 'timeCycle' | 'condition' | 'message' | 'signal' | 'job' | 'decision', string>
>;

/** A process, an activity, an event or a gateway. */
export type ModelNode = {
  id: string;
  /** The name of its tag, such as `serviceTask`. */
  type: string;
  /** Empty if it has none, as are the texts below. */
  name: string;
  /** The id of the process or sub-process around it. */
  parent: string;
  processId: string;
  documentation: string;
  /** The kind of its event definition, such as `timer`. */
  event: string;
  /** The activity of a boundary event. */
  attachedTo: string;
  /** Whether a boundary event, or the start of an event sub-process, ends what it belongs to. */
  interrupting: boolean;
  isEventSubProcess: boolean;
  /** Null unless it is a multi-instance. */
  loop: { inputElement: string } | null;
  details: Details;
  /** The picture of its element template as a `data:` URL. Any other URL is left out, so that nothing is fetched. */
  icon: string;
};

export type Model = {
  xml: string;
  /** The process that is meant, of several in the file. */
  processId: string;
  /** Those of all processes in the file, in its order. */
  nodes: Map<string, ModelNode>;
  /** Which of the file's diagrams shows the process, from 0; -1 if none does. */
  diagram: number;
};

const BPMN = 'http://www.omg.org/spec/BPMN/20100524/MODEL';
const ZEEBE = 'http://camunda.org/schema/zeebe/1.0';
const EMBEDDED_IMAGE = /^data:image\/(svg\+xml|png|jpeg|gif|webp)[;,]/i;
const NODE = /(Event|Task|Gateway|SubProcess)$|^(task|process|subProcess|callActivity|transaction)$/;

const attribute = (element: Element | undefined, name: string) => element?.getAttribute(name) ?? '';
const children = (element: Element | undefined) => [...(element?.children ?? [])];
const child = (element: Element | undefined, name: string) => children(element).find((one) => one.localName === name);
const extension = (element: Element | undefined, name: string) => child(child(element, 'extensionElements'), name);
const eventDefinition = (element: Element) =>
  children(element).find((one) => one.localName.endsWith('EventDefinition'));
/** References may have the prefix of a namespace. */
const reference = (element: Element | undefined, name: string) => attribute(element, name).replace(/^.*:/, '');

/** Reads a file. Without `processId` its first executable process is meant. Throws if the text is no XML. */
export function readModel(xml: string, processId = ''): Model {
  const file = new DOMParser().parseFromString(xml, 'text/xml');
  if (file.querySelector('parsererror')) throw new Error('The file is not valid XML.');
  const all = [...file.getElementsByTagNameNS(BPMN, '*')];
  const byId = new Map(all.map((one) => [attribute(one, 'id'), one]));
  byId.delete('');
  const nodes = new Map<string, ModelNode>();
  for (const [id, element] of byId) if (NODE.test(element.localName)) nodes.set(id, nodeOf(element, nodes, byId));
  const processes = all.filter((one) => one.localName === 'process');
  const executable = processes.find((one) => attribute(one, 'isExecutable') === 'true');
  const meant = processId || attribute(executable ?? processes[0], 'id');
  return { xml, processId: meant, nodes, diagram: diagramOf(file, meant, nodes) };
}

/** The IDs under which a file is deployed. Empty if the text is no XML. */
export const executableProcessIds = (xml: string) => outlineOf({ kind: 'bpmn', text: xml }).ids;

function nodeOf(element: Element, before: Map<string, ModelNode>, byId: Map<string, Element>): ModelNode {
  const parent = before.get(element.parentElement?.id ?? '');
  const loop = child(element, 'multiInstanceLoopCharacteristics');
  const icon = element.getAttributeNS(ZEEBE, 'modelerTemplateIcon') ?? '';
  return {
    id: element.id,
    type: element.localName,
    name: attribute(element, 'name'),
    parent: parent?.id ?? '',
    processId: parent?.processId ?? element.id,
    documentation: child(element, 'documentation')?.textContent.trim() ?? '',
    event: eventDefinition(element)?.localName.replace('EventDefinition', '') ?? '',
    attachedTo: reference(element, 'attachedToRef'),
    interrupting: attribute(element, 'cancelActivity') !== 'false' && attribute(element, 'isInterrupting') !== 'false',
    isEventSubProcess: attribute(element, 'triggeredByEvent') === 'true',
    loop: loop ? { inputElement: attribute(extension(loop, 'loopCharacteristics'), 'inputElement') } : null,
    details: detailsOf(element, byId),
    icon: EMBEDDED_IMAGE.test(icon) ? icon : '',
  };
}

function detailsOf(element: Element, byId: Map<string, Element>): Details {
  const definition = eventDefinition(element) ?? element;
  const text = (name: string) => child(definition, name)?.textContent.trim() ?? '';
  const details: Required<Details> = {
    timeDuration: text('timeDuration'),
    timeDate: text('timeDate'),
    timeCycle: text('timeCycle'),
    condition: text('condition'),
    message: attribute(byId.get(reference(definition, 'messageRef')), 'name'),
    signal: attribute(byId.get(reference(definition, 'signalRef')), 'name'),
    job: attribute(extension(element, 'taskDefinition'), 'type'),
    decision: attribute(extension(element, 'calledDecision'), 'decisionId'),
  };
  return Object.fromEntries(Object.entries(details).filter(([, value]) => value));
}

/** The first diagram with a shape of the process itself. */
function diagramOf(file: Document, processId: string, nodes: Map<string, ModelNode>): number {
  const isOwn = (one: Element) =>
    one.localName === 'BPMNShape' && nodes.get(reference(one, 'bpmnElement'))?.parent === processId;
  return [...file.getElementsByTagNameNS('*', 'BPMNDiagram')].findIndex((one) =>
    children(child(one, 'BPMNPlane')).some(isOwn),
  );
}

/** What people call an element: its name, else its id. */
export const nameIn = (model: Model | null | undefined, id: string) => model?.nodes.get(id)?.name || id;

/** The sub-processes and the process around an element, the nearest first. */
export function ancestors(nodes: ReadonlyMap<string, ModelNode>, id: string): ModelNode[] {
  const parent = nodes.get(nodes.get(id)?.parent ?? '');
  return parent ? [parent, ...ancestors(nodes, parent.id)] : [];
}

/** The activities, events and gateways of the model's process, at any depth. */
export const elementsOf = (model: Model) =>
  [...model.nodes.values()].filter((node) => node.processId === model.processId && node.parent);
