// An undo does not always restore the library's model: a deleted element returns at the end of its list, and a label keeps
// the bounds that it got. So the command stacks decide whether a file is as it was.

interface Editor {
  on(event: string, priority: number, listener: (event: { trigger?: string }) => void): void;
  get<T>(name: string): T;
}

/** Above the listeners that write the file. */
const PRIORITY = 2000;

export class Undoing {
  /** Whether every change since the file was opened has been undone. */
  isComplete = true;
  /** A stack is cleared when its view closes, and its changes then stay. */
  #hasFinalChanges = false;
  readonly #stacks: { canUndo(): boolean }[] = [];

  watch(editor: Editor) {
    this.#stacks.push(editor.get('commandStack'));
    editor.on('commandStack.changed', PRIORITY, ({ trigger }) => {
      if (trigger !== 'execute' && trigger !== 'redo' && trigger !== 'undo') this.#hasFinalChanges ||= !this.isComplete;
      else this.isComplete = trigger === 'undo' && !this.#hasFinalChanges && !this.#stacks.some((one) => one.canUndo());
    });
    // A view clears its stack without that event.
    editor.on('diagram.clear', PRIORITY, () => void (this.#hasFinalChanges ||= !this.isComplete));
  }
}
