// A DMN file as dmn-js needs it for editing, and the way back. dmn-js reads only DMN 1.3, and only IDs in ASCII.
import { addDiagram, childOf, childrenOf, DC, DI, DMNDI, graphOf, MODEL } from '../../pages/decisions/model';
import { parseXml } from '../omissions';

export interface Editable {
  /** For dmn-js. */
  xml: string;
  /** Gives what dmn-js has written the version and the IDs of the file. */
  restore: (xml: string) => string;
  /** DMN 1.1 cannot hold a diagram, so this turns such a file into DMN 1.3 once it has one. Returns other files as they are. */
  upgrade: (xml: string) => string;
}

const NEEDS_ID = [
  'definitions, decision, businessKnowledgeModel, inputData:not([href]), knowledgeSource',
  'informationRequirement, knowledgeRequirement, authorityRequirement',
  'decisionTable, input, inputExpression, output, rule, inputEntry, outputEntry',
  'decision > literalExpression, encapsulatedLogic, encapsulatedLogic > literalExpression',
].join();
const NEEDS_TEXT = 'inputEntry, outputEntry';
const ID_VALUES = /(?<=\s(?:id="|dmnElementRef="|href="[^"#]*#))[^"]+/g;

/** Throws if the text is not DMN. */
export function asEditable(text: string): Editable {
  const original = parseXml(text).documentElement;
  const version = original.namespaceURI ?? '';
  if (!version.includes('omg.org/spec/DMN/')) throw new Error('The file is not DMN.');
  const diagramVersion =
    childOf(original, 'DMNDI')?.namespaceURI ??
    // DMN 1.4 has the diagrams of 1.3, and DMN 1.1 has none.
    (/\/(20151101|20211108)\//.test(version) ? DMNDI : version.replace('MODEL', 'DMNDI'));
  const file = parseXml(withNamespace(withNamespace(text, version, MODEL), diagramVersion, DMNDI));
  complete(file);

  // Other characters are escaped as XML Schema does it: ü becomes _x00fc_.
  const ids = new Map<string, string>();
  const xml = new XMLSerializer().serializeToString(file).replace(ID_VALUES, (id) => {
    const ascii = id.replace(/[^\0-\x7f]/g, (one) => `_x${one.charCodeAt(0).toString(16).padStart(4, '0')}_`);
    if (ascii !== id) ids.set(ascii, id);
    return ascii;
  });
  const needsUpgrade = version.includes('/20151101/') && !childOf(original, 'DMNDI');
  function restore(written: string) {
    const restored = written.replace(ID_VALUES, (id) => ids.get(id) ?? id);
    return withNamespace(withNamespace(restored, MODEL, version), DMNDI, diagramVersion);
  }
  const upgrade = (written: string) =>
    needsUpgrade && childOf(parseXml(written).documentElement, 'DMNDI')
      ? withNamespace(written, version, MODEL)
      : written;
  return { xml, restore, upgrade };
}

const withNamespace = (xml: string, from: string, to: string) =>
  xml.replace(/(\sxmlns(?::[\w.-]+)?\s*=\s*["'])([^"']*)/g, (all, start, uri) => (uri === from ? start + to : all));

/** Adds what a file may omit, but dmn-js needs. */
function complete(file: Document) {
  const root = file.documentElement;
  const own = (selector: string) => [...file.querySelectorAll(selector)].filter((one) => one.namespaceURI === MODEL);
  const taken = new Set([...file.querySelectorAll('[id]')].map(({ id }) => id));
  let count = 0;
  for (const element of own(NEEDS_ID))
    while (!element.id) if (!taken.has(`${element.localName}_${++count}`)) element.id = `${element.localName}_${count}`;
  for (const cell of own(NEEDS_TEXT)) if (!childOf(cell, 'text')) cell.append(file.createElementNS(MODEL, 'text'));

  const diagrams = childOf(root, 'DMNDI');
  if (childrenOf(diagrams, 'DMNDiagram').some((diagram) => childOf(diagram, 'DMNShape'))) return;
  diagrams?.remove();
  for (const [prefix, uri] of Object.entries({ dmndi: DMNDI, dc: DC, di: DI }))
    if (!root.lookupNamespaceURI(prefix)) root.setAttributeNS('http://www.w3.org/2000/xmlns/', `xmlns:${prefix}`, uri);
  addDiagram(root, graphOf(root));
}
