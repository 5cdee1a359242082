// Reads a file into the modeler, and writes it back without loss.
import type { default as Modeler, Viewer } from 'dmn-js/lib/Modeler';
import { Omissions, parseXml } from '../omissions';
import { Undoing } from '../saving/undoing';
import { XmlFile } from '../saving/xml-file';
import { asEditable } from './versions';

export interface OpenFile {
  /** The text as it is drawn now. It is the original text if nothing has changed. */
  write: () => Promise<string>;
  /** The names of the decisions and knowledge models with logic for which dmn-js has no editor. */
  boxed: string[];
  /** The tags of the elements that the editor does not know. They stay in the file. */
  hidden: string[];
}

const BOXED = `:is(decision, businessKnowledgeModel > encapsulatedLogic) > :is(context, invocation, relation, list,
  functionDefinition, conditional, filter, for, some, every), businessKnowledgeModel > encapsulatedLogic > decisionTable`;

/** Opens no view. Rejects if the text is not DMN. `onUpgrade` is called when DMN 1.1 is written as 1.3. */
export async function openFile(modeler: Modeler, text: string, onUpgrade: () => void): Promise<OpenFile> {
  const { xml, restore, upgrade } = asEditable(text);
  // The user can change the ID of an element.
  let byFormerId: Record<string, { id: string }> = {};
  modeler.on<{ elementsById?: typeof byFormerId }>('import.parse.complete', ({ elementsById = {} }) => {
    byFormerId = elementsById;
  });
  const undoing = new Undoing();
  modeler.on<{ viewer: Viewer }>('viewer.created', ({ viewer }) => undoing.watch(viewer));
  await modeler.importXML(xml, { open: false });

  const serialize = async () => (await modeler.saveXML({ format: true })).xml;
  const baseline = await serialize();
  const file = parseXml(xml);
  const omissions = new Omissions(file, baseline);
  const source = new XmlFile(text, restore(omissions.restoreIn(baseline)));
  async function write() {
    const isUndone = undoing.isComplete;
    const now = await serialize();
    if (isUndone || now === baseline) return text;
    const written = source.textOf(restore(omissions.restoreIn(now, (id) => [byFormerId[id]?.id ?? id, id])));
    const upgraded = upgrade(written);
    if (upgraded !== written) onUpgrade();
    return upgraded;
  }
  const boxed = [...file.querySelectorAll(BOXED)].map((logic) => {
    const owner = logic.closest('decision, businessKnowledgeModel')!;
    return owner.getAttribute('name') || owner.id;
  });
  return { write, boxed, hidden: [...new Set(omissions.hidden.map(({ tagName }) => `<${tagName}>`))] };
}
