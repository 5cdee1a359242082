// Draws findings on the diagram. Each function returns another one that removes its marks.
import type Modeler from 'bpmn-js/lib/Modeler';
import type Overlays from 'diagram-js/lib/features/overlays/Overlays';
import type { Connection, Element, Shape } from 'diagram-js/lib/model/Types';
import type { DraftPathStep } from '../../api/types';
import { addMarkers, shapeOf } from '../canvas';
import type { Entry } from './findings';

const RADIUS_PX = 10;

/** A badge on each element, and on the collapsed sub-processes around it. */
export function markFindings(modeler: Modeler, entries: Entry[]) {
  const byShape = new Map<Element, Entry[]>();
  for (const entry of entries)
    for (const shape of visibleFor(modeler, entry.shapeId ?? ''))
      byShape.set(shape, [...(byShape.get(shape) ?? []), entry]);
  for (const [shape, found] of byShape) {
    const { level } = found[0]!;
    const text = level === 'unfinished' ? '…' : found.length > 1 ? String(found.length) : '!';
    addBadge(modeler, shape, 'finding', {
      className: `finding-badge ${level}`,
      textContent: text,
      title: found.map((one) => one.finding.message).join('\n'),
    });
  }
  return () => modeler.get<Overlays>('overlays').remove({ type: 'finding' });
}

/** The numbers of the steps that lead to a finding. */
export function markPath(modeler: Modeler, path: DraftPathStep[]) {
  const numbers = new Map<Element, number[]>();
  for (const [at, { elementId }] of path.entries())
    for (const shape of visibleFor(modeler, elementId)) numbers.set(shape, [...(numbers.get(shape) ?? []), at + 1]);
  for (const [shape, steps] of numbers)
    addBadge(modeler, shape, 'step', { className: 'finding-badge numbered', textContent: steps.join(', ') });
  const unmark = addMarkers(
    modeler,
    [...numbers.keys()].map(({ id }) => [id, 'is-on-path']),
  );
  return () => {
    modeler.get<Overlays>('overlays').remove({ type: 'finding-step' });
    unmark();
  };
}

function visibleFor(modeler: Modeler, id: string): Element[] {
  const own = shapeOf(modeler, id);
  if (!own?.parent) return [];
  const shapes = [own];
  for (let around = own.businessObject.$parent; around; around = around.$parent) {
    const shape = shapeOf(modeler, around.id);
    if (shape?.collapsed) shapes.push(shape);
  }
  return shapes;
}

/** A finding is at the upper right corner and a step at the upper left one. On a flow, both are at its longest part. */
function addBadge(modeler: Modeler, element: Element, kind: 'finding' | 'step', content: Partial<HTMLElement>) {
  const html = Object.assign(document.createElement('span'), content);
  html.setAttribute('aria-hidden', 'true');
  const { x, y } = element.waypoints
    ? middleOf(element as Connection)
    : { x: kind === 'step' ? 0 : (element as Shape).width, y: 0 };
  const shift = element.waypoints && kind === 'finding' ? -2 * RADIUS_PX : 0;
  modeler
    .get<Overlays>('overlays')
    .add(element, kind === 'step' ? 'finding-step' : 'finding', {
      position: { left: x - RADIUS_PX, top: y - RADIUS_PX + shift },
      html,
      scale: { min: 0.7, max: 1.2 },
    });
}

/** Relative to the box around the flow. */
function middleOf({ waypoints }: Connection) {
  const parts = waypoints.slice(1).map((to, at) => ({ from: waypoints[at]!, to }));
  const length = ({ from, to }: (typeof parts)[number]) => Math.hypot(to.x - from.x, to.y - from.y);
  const { from, to } = parts.sort((a, b) => length(b) - length(a))[0]!;
  const middle = (axis: 'x' | 'y') => (from[axis] + to[axis]) / 2 - Math.min(...waypoints.map((point) => point[axis]));
  return { x: middle('x'), y: middle('y') };
}
