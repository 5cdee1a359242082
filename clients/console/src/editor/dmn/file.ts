// Reads a file into the modeler, and writes it back without loss.
import type Modeler from 'dmn-js/lib/Modeler';
import type { Viewer } from 'dmn-js/lib/Modeler';
import { Omissions, parseXml } from '../omissions';
import { Undoing } from '../saving/undoing';
import { XmlFile } from '../saving/xml-file';
import { asEditable } from './versions';

export interface OpenFile {
  /** The text as it is drawn now. It is the original text if nothing has changed. */
  write: () => Promise<string>;
  /** Whether the file is DMN 1.1, and becomes DMN 1.3 if its diagram is changed. */
  isUpgraded: boolean;
  /** The tags of the elements that the editor does not know. They stay in the file. */
  hidden: string[];
}

/** Opens no view. Rejects if the text is not DMN. */
export async function openFile(modeler: Modeler, text: string): Promise<OpenFile> {
  const { xml, restore, upgrade, isUpgraded } = asEditable(text);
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
  const omissions = new Omissions(parseXml(xml), baseline);
  const source = new XmlFile(text, restore(omissions.restoreIn(baseline)));
  async function write() {
    const isUndone = undoing.isComplete;
    const now = await serialize();
    if (isUndone || now === baseline) return text;
    return upgrade(source.textOf(restore(omissions.restoreIn(now, (id) => [byFormerId[id]?.id ?? id, id]))));
  }
  return { write, isUpgraded, hidden: [...new Set(omissions.hidden.map(({ tagName }) => `<${tagName}>`))] };
}
