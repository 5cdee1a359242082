// What the editor page gives to the editors and to the panels beside them.
import type Modeler from 'bpmn-js/lib/Modeler';
import type { FileSet } from '../pages/editor/set';

export type Kind = 'bpmn' | 'dmn' | 'form';

export interface TextFile {
  /** With `/` between folders, relative to the folder of `skep dev`. On a cluster it is the resource name. */
  name: string;
  text: string;
}

/** The folder that `skep dev` watches. */
export interface Folder {
  /** Creates a file. Rejects with a `Problem` if it exists. */
  create: (file: TextFile) => Promise<void>;
  /** The names of the files that have unsaved changes, the open one included. */
  unsaved: string[];
  /** Changes whenever a scenario file does. */
  scenarioChangeCount: number;
}

/** An open file. A new object is made whenever one of its values changes. */
export interface Editing {
  kind: Kind;
  /** The file as it is drawn now, saved or not. */
  draft: TextFile;
  tenantId: string;
  /**
   * The other models of the folder with their unsaved changes. On a cluster, the other files of `set`, and the drafts
   * that nothing in it refers to.
   */
  others: TextFile[];
  /** The address that opens one of the `others`, by its name. The set stays open. */
  linkTo: (name: string) => string | undefined;
  /** The files that belong together, with the versions that they would replace. Undefined until they are read. */
  set: FileSet | undefined;
  /** Why `set` could not be read the last time; otherwise null. */
  setError: unknown;
  /** Null on a cluster. */
  folder: Folder | null;
  /** Null until a BPMN file is drawn, and for other kinds. */
  modeler: Modeler | null;
}

export interface PanelProps {
  editing: Editing;
  /** Whether its tab is the selected one. A panel stays mounted while the file is open. */
  isShown: boolean;
  /** Sets the short text beside the name of its tab, such as a count. */
  onBadge: (badge: { text: string; isBad?: boolean } | null) => void;
}

export interface EditorProps {
  /** Read once. The page renders a new editor when other content replaces the file. */
  text: string;
  editing: Editing;
  /** The user has changed the file. Opening a file never calls this. The last call may follow the unmount. */
  onChange: (text: string) => void;
  /** The file cannot be opened, or saving it would lose the part that the message names. */
  onFault: (message: string) => void;
  onModeler: (modeler: Modeler | null) => void;
}
