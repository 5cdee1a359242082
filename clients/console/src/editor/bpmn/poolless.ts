// bpmn-js draws the elements of a process that has no pool directly in the collaboration. It then takes the collaboration
// for their owner, refuses to drag them, and throws when they move by other means.
import type Modeler from 'bpmn-js/lib/Modeler';
import type { Element } from 'bpmn-js/lib/model/Types';
import type Canvas from 'diagram-js/lib/core/Canvas';

interface Owned {
  $type: string;
  $parent?: Owned;
  $instanceOf(type: string): boolean;
}

interface Updater {
  updateSemanticParent(element: Owned, parent?: Owned, visualParent?: Owned): void;
}

/** Above the library's own listeners. */
const PRIORITY = 2000;
const CREATING = ['shape.replace', 'shape.append', 'connection.create'].map((one) => `commandStack.${one}.preExecute`);

const processOf = (one?: Owned): Owned | undefined =>
  !one || one.$type === 'bpmn:Process' ? one : processOf(one.$parent);

/** Keeps such elements in their process. Call it when the diagram is drawn. */
export function allowPoolless(modeler: Modeler) {
  const roots = modeler.get<Canvas>('canvas').getRootElements() as Element[];
  const root = roots.find(({ type }) => type === 'bpmn:Collaboration');
  const processes = new Map<Owned, Owned>();
  for (const { businessObject } of (root?.children ?? []) as Element[]) {
    const process = processOf(businessObject);
    if (!process) continue;
    processes.set(businessObject, process);
    if (businessObject.dataObjectRef) processes.set(businessObject.dataObjectRef, process);
  }
  if (!processes.size) return;

  // A new element belongs to the process of the one that it replaces or follows.
  let nearest: Owned | undefined;
  modeler.on(CREATING, PRIORITY, ({ context }: { context: { oldShape?: Element; source?: Element } }) => {
    nearest = processOf((context.oldShape ?? context.source)?.businessObject);
  });
  const updater = modeler.get<Updater>('bpmnUpdater');
  const update = updater.updateSemanticParent.bind(updater);
  updater.updateSemanticParent = (element, parent, visualParent) => {
    const isLoose = parent?.$type === 'bpmn:Collaboration';
    if (isLoose && nearest && !processes.has(element) && element.$instanceOf('bpmn:FlowElement'))
      processes.set(element, nearest);
    update(element, (isLoose && processes.get(element)) || parent, visualParent);
  };

  modeler.on(
    'commandStack.elements.move.canExecute',
    PRIORITY,
    ({ context: { shapes, target } }: { context: { shapes: Element[]; target?: Element } }) => {
      const staysLoose = (shape: Element) => shape.parent === root && shape.type !== 'bpmn:Lane';
      const leavesHost = ({ host }: Element) => host && !shapes.includes(host);
      return (target === root && shapes.every(staysLoose) && !shapes.some(leavesHost)) || undefined;
    },
  );
}
