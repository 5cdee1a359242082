// dmn-js, with marks on what it draws. This file brings the library, so it is loaded when a decision is shown.
import type Canvas from 'diagram-js/lib/core/Canvas';
import type ElementRegistry from 'diagram-js/lib/core/ElementRegistry';
import type Overlays from 'diagram-js/lib/features/overlays/Overlays';
import MoveCanvas from 'diagram-js/lib/navigation/movecanvas';
import ZoomScroll from 'diagram-js/lib/navigation/zoomscroll';
import 'dmn-js/dist/assets/dmn-js-decision-table.css';
import 'dmn-js/dist/assets/dmn-js-literal-expression.css';
import Viewer from 'dmn-js/lib/Viewer';
import type { DecisionInstance } from '../../api/types';
import { bindGestures, zoomBy } from '../../diagram/gestures';
import type { GraphNode, Model } from './model';

const MARGIN_PX = 28;

export interface Mark {
  classes: string[];
  badge?: { kind: string; text: string };
}

export interface GraphView {
  zoom(step: number): void;
  fit(): void;
  mark(markOf: (node: GraphNode) => Mark): void;
}

async function open(container: HTMLElement, xml: string, signal: AbortSignal) {
  signal.throwIfAborted();
  const viewer = new Viewer({ container, drd: { additionalModules: [MoveCanvas, ZoomScroll] } });
  try {
    await viewer.importXML(xml);
  } finally {
    if (signal.aborted) viewer.destroy();
    else signal.addEventListener('abort', () => viewer.destroy());
  }
  signal.throwIfAborted();
  return viewer.getActiveViewer();
}

const made = (tag: string, className: string, textContent: string) =>
  Object.assign(document.createElement(tag), { className, textContent });

export async function drawGraph(
  container: HTMLElement,
  model: Model,
  choose: (node: GraphNode) => void,
  signal: AbortSignal,
): Promise<GraphView> {
  const viewer = await open(container, model.xml, signal);
  const canvas = viewer.get<Canvas>('canvas');
  const elements = viewer.get<ElementRegistry>('elementRegistry');
  const overlays = viewer.get<Overlays>('overlays');
  const nodes = model.nodes.filter(({ drawnId }) => elements.get(drawnId));
  viewer.on<{ element: { id: string } }>('element.click', ({ element }) => {
    const node = nodes.find(({ drawnId }) => drawnId === element.id);
    if (node) choose(node);
  });
  const svg = canvas.getContainer().querySelector(':scope > svg')!;
  svg.setAttribute('role', 'img');
  svg.setAttribute('aria-label', 'Requirements graph. Its decisions are also listed as links.');
  bindGestures(container, canvas, signal);

  function fit() {
    canvas.resized();
    const { inner, outer } = canvas.viewbox();
    const room = (side: 'width' | 'height') => (outer[side] - 2 * MARGIN_PX) / inner[side];
    const scale = Math.min(1, room('width'), room('height'));
    if (!(scale > 0)) return;
    const [width, height] = [outer.width / scale, outer.height / scale];
    canvas.viewbox({ x: inner.x + (inner.width - width) / 2, y: inner.y + (inner.height - height) / 2, width, height });
  }

  function mark(markOf: (node: GraphNode) => Mark) {
    overlays.remove({ type: 'result' });
    for (const node of nodes) {
      const { classes, badge } = markOf(node);
      elements.getGraphics(node.drawnId).setAttribute('class', ['djs-element djs-shape', ...classes].join(' '));
      if (!badge) continue;
      const html = made('div', `diagram-badge decision-badge ${badge.kind}`, badge.text);
      overlays.add(node.drawnId, 'result', { position: { bottom: 10, left: 8 }, html });
    }
  }

  const sizes = new ResizeObserver(fit);
  sizes.observe(container);
  signal.addEventListener('abort', () => sizes.disconnect());
  fit();
  return { fit, mark, zoom: (step) => zoomBy(canvas, 1.3 ** step) };
}

/** A table or a literal expression; a table with the values and the rules of an evaluation. */
export async function drawLogic(
  container: HTMLElement,
  xml: string,
  evaluated: DecisionInstance | undefined,
  signal: AbortSignal,
) {
  await open(container, xml, signal);
  const scroller = container.querySelector<HTMLElement>('.tjs-table-container');
  if (!scroller) return;
  Object.assign(scroller, { tabIndex: 0, role: 'group', ariaLabel: 'Rules' });
  const heads = scroller.querySelectorAll('th.input-cell');
  evaluated?.evaluatedInputs?.forEach(({ inputValue }, at) => heads[at]?.append(made('div', 'rule-value', inputValue)));
  const rows = scroller.querySelectorAll('tbody > tr');
  for (const { ruleIndex, evaluatedOutputs } of evaluated?.matchedRules ?? []) {
    const row = rows[ruleIndex - 1];
    row?.classList.add('rule-matched');
    row?.querySelector('.rule-index')?.append(made('span', 'hidden', ' matched'));
    const cells = row?.querySelectorAll('.output-cell');
    if (cells?.length !== evaluatedOutputs.length) continue;
    evaluatedOutputs.forEach(({ outputValue }, at) => {
      if (cells[at]!.textContent?.trim() !== outputValue) cells[at]!.append(made('div', 'rule-value', outputValue));
    });
  }
  const first = scroller.querySelector<HTMLElement>('.rule-matched');
  if (first) scroller.scrollTop = first.offsetTop - scroller.clientHeight / 2;
}
