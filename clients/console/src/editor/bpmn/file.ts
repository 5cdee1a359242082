// Reads a file into the modeler, and writes it back without loss.
import type Modeler from 'bpmn-js/lib/Modeler';
import { type LabeledDefinitions, widenLabels } from '../../diagram/labels';
import { withLayout } from '../../diagram/layout/layout';
import { type Definitions, dropLooseEnds } from '../../diagram/loose-ends';
import { Omissions, parseXml } from '../omissions';
import { Undoing } from '../saving/undoing';
import { XmlFile } from '../saving/xml-file';
import { onReplace } from './modeler';
import { allowPoolless } from './poolless';

export interface OpenFile {
  /** The text as it is drawn now. It is the original text if nothing has changed. */
  write: () => Promise<string>;
  isCamunda7: boolean;
  /** The processes and collaborations that have a diagram of their own. */
  diagrams: { index: number; name: string }[];
  /** The names of the parts that the editor does not show. They stay in the file. */
  hidden: string[];
}

interface Parsed {
  definitions?: Definitions & LabeledDefinitions;
  elementsById?: Record<string, { id: string }>;
}

interface Diagram {
  plane?: {
    bpmnElement?: { $type: string; id: string; name?: string };
    planeElement?: { bpmnElement?: { id: string }; label?: object }[];
  };
}

const BPMN = 'http://www.omg.org/spec/BPMN/20100524/MODEL';
const CAMUNDA_7 = /^http:\/\/(camunda|operaton|cibseven)\.org\/schema\/1\.0\/bpmn$/;
const ZEEBE = 'http://camunda.org/schema/zeebe/1.0';
const HAS_SHAPE = /^(?!global).*(Event|Task|Gateway|ubProcess|^callActivity|^task|^transaction|^sequenceFlow)$/;

/** Shows the diagram with this index. Rejects if the text is not a BPMN file that bpmn-js can draw. */
export async function openFile(modeler: Modeler, text: string, shown: number): Promise<OpenFile> {
  const file = parseXml(text);
  // The objects that each ID of the file has stood for, because the user can change both the ID and the type.
  const owners = new Map<string, { id: string }[]>();
  modeler.on('import.parse.complete', ({ definitions = {}, elementsById = {} }: Parsed) => {
    for (const [id, owner] of Object.entries(elementsById)) owners.set(id, [owner]);
    dropLooseEnds(definitions);
    widenLabels(definitions, modeler.get('textRenderer'));
  });
  onReplace(modeler, (before, after) => {
    for (const known of owners.values()) if (known.includes(before.businessObject)) known.unshift(after.businessObject);
  });
  // The library's own parser misreads some valid XML, such as `name = "a"` and `&#x1F600;`.
  await modeler.importXML(withLayout(new XMLSerializer().serializeToString(file)));
  const all: Diagram[] = modeler.getDefinitions().diagrams;
  if (shown > 0) await modeler.open(all[shown]);
  allowPoolless(modeler);
  const diagrams = all.flatMap(({ plane: { bpmnElement: root } = {} }, index) =>
    root && /^bpmn:(Process|Collaboration)$/.test(root.$type) ? { index, name: root.name || root.id } : [],
  );

  const figures = () => all.flatMap(({ plane }) => plane?.planeElement ?? []);
  const labels = new Set(figures().map(({ label }) => label));
  async function serialize() {
    // bpmn-js adds an empty label to a shape whose name changes.
    for (const figure of figures())
      if (figure.label && !labels.has(figure.label) && Object.keys(figure.label).join() === '$type')
        delete figure.label;
    return (await modeler.saveXML({ format: true })).xml!;
  }
  const baseline = await serialize();
  const omissions = new Omissions(file, baseline);
  const source = new XmlFile(text, omissions.restoreIn(baseline));
  const undoing = new Undoing();
  undoing.watch(modeler);
  async function write() {
    const isUndone = undoing.isComplete;
    const xml = await serialize();
    if (isUndone || xml === baseline) return text;
    return source.textOf(omissions.restoreIn(xml, (id) => owners.get(id)?.map((one) => one.id) ?? [id]));
  }

  // Writing has removed the shapes that bpmn-js could not draw.
  const drawn = new Set(figures().map((one) => one.bpmnElement?.id));
  const undrawn = [...file.getElementsByTagNameNS(BPMN, '*')].filter(
    ({ id, localName }) => HAS_SHAPE.test(localName) && !drawn.has(id),
  );
  const unknown = omissions.hidden.filter(({ localName }) => !/^(BPMN\w+|incoming|outgoing)$/.test(localName));
  return {
    write,
    diagrams,
    isCamunda7: isCamunda7(file),
    hidden: [...new Set([...undrawn, ...unknown].map(describe))],
  };
}

function describe(element: Element) {
  const nameOf = (one: Element | null) => one?.getAttribute('name') || one?.id;
  if (element.namespaceURI === BPMN && element.id) return `“${nameOf(element)}”`;
  const owner = nameOf(element.parentElement!.closest('[id]'));
  return owner ? `${element.tagName} in “${owner}”` : element.tagName;
}

function isCamunda7(file: XMLDocument) {
  const platform = file.documentElement.getAttributeNS('http://camunda.org/schema/modeler/1.0', 'executionPlatform');
  if (platform) return platform === 'Camunda Platform';
  const used = [...file.querySelectorAll('*')]
    .flatMap((one) => [one, ...one.attributes])
    .map((one) => one.namespaceURI ?? '');
  return used.some((one) => CAMUNDA_7.test(one)) && !used.includes(ZEEBE);
}
