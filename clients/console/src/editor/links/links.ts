// What the editor page gives a BPMN editor to list, create and open the files that its elements call.
import type { Kind } from '../editing';

/** A form, a decision or a process. */
export interface Target {
  id: string;
  place: 'Folder' | 'Drafts' | 'Deployed';
  /** Of its file, if it is deployed. */
  key?: string;
}

export interface NewTarget {
  /** Used as it is. Without it, the ID is made from the name, and is not in use. */
  id?: string;
  name: string;
  /** For a decision: the forms that are filled in before it, the nearest first. */
  formIds: string[];
}

/** The first column of a new decision table. */
export interface Input {
  expression: string;
  type: string;
}

export interface Links {
  /** Those of the folder and the drafts. */
  local: (kind: Kind) => Target[];
  /** Those of the file's tenant that the user may read. */
  deployed: (kind: Kind, signal: AbortSignal) => Promise<Target[]>;
  /** Creates a file beside the open one, calls `link` with its ID, and opens it. Never replaces a file. */
  create: (kind: Kind, target: NewTarget, link: (id: string) => void) => Promise<void>;
  /** Opens the version that the process uses. */
  open: (kind: Kind, target: Target) => Promise<void>;
  /** Resolves when the model has all that was typed. */
  settle: () => Promise<unknown>;
}
