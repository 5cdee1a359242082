// One model in bpmn-js, with marks on it. This file brings the library, so it is loaded when a diagram is shown.
import NavigatedViewer from 'bpmn-js/lib/NavigatedViewer';
import type Canvas from 'diagram-js/lib/core/Canvas';
import type ElementRegistry from 'diagram-js/lib/core/ElementRegistry';
import type Overlays from 'diagram-js/lib/features/overlays/Overlays';
import type { Root, Shape } from 'diagram-js/lib/model/Types';
import { bindGestures, zoomBy } from './gestures';
import { drawIcons } from './icons';
import { type LabeledDefinitions, textStyles, widenLabels } from './labels';
import { type Definitions, dropLooseEnds } from './loose-ends';
import type { Badge, Look } from './looks';
import { elementsOf, type Model, type ModelNode } from './model';
import { hideOverlapping } from './overlaps';

const MARGIN_PX = 36;
/** Below this, labels cannot be read: a large model then opens at what matters in it. */
const READABLE_SCALE = 0.45;
const CLOSE_SCALE = 0.7;
const PLAIN: Look = { classes: [], badges: [] };
const STEPS: Record<string, number> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

/** Receives the ID of an element that was clicked, or on which Enter was pressed. */
type Choose = (id: string) => void;

export class Drawing {
  readonly #viewer: NavigatedViewer;
  readonly #canvas: Canvas;
  readonly #elements: ElementRegistry;
  readonly #overlays: Overlays;
  readonly #model: Model;
  readonly #container: HTMLElement;
  readonly #ended = new AbortController();
  /** The elements of the process that have no shape, once it is open. */
  undrawn: ModelNode[] = [];
  #looks: ReadonlyMap<string, Look> = new Map();
  /** The view as it was last set from here. While it still is, it follows the size of the container. */
  #fitted = '';

  constructor(container: HTMLElement, model: Model) {
    this.#container = container;
    this.#model = model;
    this.#viewer = new NavigatedViewer({ container, textRenderer: textStyles() });
    drawIcons(this.#viewer, model);
    this.#canvas = this.#viewer.get('canvas');
    this.#elements = this.#viewer.get('elementRegistry');
    this.#overlays = this.#viewer.get('overlays');
  }

  /** Draws the model. Rejects if bpmn-js cannot. */
  async open(label: string, choose: Choose) {
    this.#viewer.on('import.parse.complete', ({ definitions }: { definitions?: Definitions & LabeledDefinitions }) => {
      dropLooseEnds(definitions ?? {});
      widenLabels(definitions ?? {}, this.#viewer.get('textRenderer'));
    });
    await this.#viewer.importXML(this.#model.xml);
    if (this.#model.diagram > 0) await this.#viewer.open(this.#viewer.getDefinitions().diagrams[this.#model.diagram]);
    const { signal } = this.#ended;
    if (signal.aborted) return;
    this.undrawn = elementsOf(this.#model).filter(({ id }) => !this.#elements.get(id));
    if (this.undrawn.length > 0 && this.undrawn.length === elementsOf(this.#model).length)
      throw new Error('The file shows this process only inside another one, which bpmn-js cannot render.');
    this.#viewer.on('element.click', ({ element }: { element: Shape & { labelTarget?: Shape } }) => {
      const { id } = element.labelTarget ?? element;
      if (this.#isElement(id)) choose(id);
    });
    // After the library, which puts back a view of its own.
    this.#viewer.on('root.set', 500, () => this.#entered());
    this.#viewer.on('canvas.viewbox.changed', 500, () => this.#thinHeatLabels());
    this.#prepareKeyboard(label, choose);
    bindGestures(this.#container, this.#canvas, signal);
    const sizes = new ResizeObserver(() => this.#resized());
    sizes.observe(this.#container);
    signal.addEventListener('abort', () => sizes.disconnect());
  }

  close() {
    this.#ended.abort();
    this.#viewer.destroy();
  }

  /** Whether it is an activity, an event or a gateway. */
  #isElement = (id: string) => Boolean(this.#model.nodes.get(id)?.parent);
  #shape = (id: string) => (this.#isElement(id) ? (this.#elements.get(id) as Shape | undefined) : undefined);
  #svg = () => this.#canvas.getContainer().querySelector(':scope > svg') as SVGSVGElement;

  /** The elements of the plane that is shown, from left to right. */
  #shown(): Shape[] {
    const root = this.#canvas.getRootElement();
    return (this.#elements.filter(({ id }) => this.#isElement(id)) as Shape[])
      .filter((one) => this.#canvas.findRoot(one) === root)
      .sort((a, b) => a.x - b.x || a.y - b.y);
  }

  // ---- marks

  /** Touches only the elements whose look has changed. */
  paint(looks: ReadonlyMap<string, Look>) {
    for (const id of new Set([...this.#looks.keys(), ...looks.keys()])) {
      const [before, now] = [this.#looks.get(id) ?? PLAIN, looks.get(id) ?? PLAIN];
      const element = this.#elements.get(id);
      if (!element?.parent || JSON.stringify(before) === JSON.stringify(now)) continue;
      const drawn = this.#elements.getGraphics(element);
      drawn.classList.remove(...before.classes);
      drawn.classList.add(...now.classes);
      drawn.style.setProperty('--heat', now.heat === undefined ? null : String(now.heat));
      if (this.#isElement(id)) this.#describe(id, now);
      if (JSON.stringify(before.badges) !== JSON.stringify(now.badges)) this.#setBadges(id, now.badges);
    }
    this.#looks = looks;
    this.#thinHeatLabels();
  }

  /** The hottest elements keep their labels. The others come back on zooming in. */
  #thinHeatLabels() {
    const labels = [...this.#container.querySelectorAll<HTMLElement>('.diagram-badge.heat')];
    const heatOf = (label: HTMLElement) => this.#looks.get(label.parentElement?.dataset.of ?? '')?.heat ?? 0;
    hideOverlapping(labels.sort((a, b) => heatOf(b) - heatOf(a)));
  }

  #setBadges(id: string, badges: Badge[]) {
    this.#overlays.remove({ element: id, type: 'badges' });
    if (!badges.length) return;
    const html = document.createElement('div');
    html.className = 'diagram-badges';
    html.dataset.of = id;
    html.setAttribute('aria-hidden', 'true');
    for (const { kind, text, words } of badges) {
      const badge = { className: `diagram-badge ${kind}`, textContent: text, title: words };
      html.append(Object.assign(document.createElement('span'), badge));
    }
    this.#overlays.add(id, 'badges', { position: { top: -16, left: -8 }, html, scale: { min: 0.7, max: 1.2 } });
  }

  #describe(id: string, { badges, classes }: Look) {
    const drawn = this.#elements.getGraphics(id);
    const name = this.#model.nodes.get(id)?.name || id;
    const passed = classes.includes('is-completed') && !badges.length ? ['completed'] : [];
    drawn.setAttribute('aria-label', [name, ...badges.map((one) => one.words), ...passed].join(', '));
    drawn.setAttribute('aria-current', String(classes.includes('is-selected')));
  }

  // ---- keyboard

  /** The diagram is one stop of Tab; arrows go from element to element. */
  #prepareKeyboard(label: string, choose: Choose) {
    const svg = this.#svg();
    svg.setAttribute('role', 'group');
    svg.setAttribute('aria-label', `${label}. Use the arrow keys to move between elements and Enter to select one.`);
    for (const { id, children } of this.#elements.filter((one) => this.#isElement(one.id)) as Shape[]) {
      const drawn = this.#elements.getGraphics(id);
      drawn.setAttribute('role', 'button');
      drawn.setAttribute('tabindex', '-1');
      drawn.classList.add('diagram-element');
      drawn.classList.toggle('diagram-expanded', children?.length > 0);
      this.#describe(id, PLAIN);
    }
    svg.addEventListener('keydown', (event) => {
      if (event.ctrlKey || event.metaKey || event.altKey) return;
      const id = (event.target as Element).closest('.diagram-element')?.getAttribute('data-element-id') ?? '';
      const step = STEPS[event.key];
      if (step) this.#step(id, step);
      else if (id && (event.key === 'Enter' || event.key === ' ')) choose(id);
      else if (event.key === '+' || event.key === '-') this.zoom(event.key === '+' ? 1 : -1);
      else if (event.key === '0') this.fit();
      else return;
      event.preventDefault();
    });
  }

  /** From the diagram itself the first step leads to what matters in it. */
  #step(from: string, step: number) {
    const shown = this.#shown();
    const at = shown.findIndex((one) => one.id === from);
    const next = at < 0 ? (this.#important(shown) ?? shown[0]) : shown.at((at + step) % shown.length);
    if (!next) return;
    this.#bringIntoView(next);
    this.#elements.getGraphics(next).focus({ preventScroll: true });
  }

  /** Of several the smallest, which is the innermost. */
  #important(shown: Shape[]): Shape | undefined {
    const having = (name: string) =>
      shown.filter((one) => this.#looks.get(one.id)?.classes.includes(name)).sort((a, b) => a.width - b.width)[0];
    return having('is-selected') ?? having('is-incident') ?? having('is-running');
  }

  // ---- view

  /** Goes into a collapsed sub-process; false if the element is none, or nothing is drawn in it. */
  enter(id: string): boolean {
    const plane = this.#canvas.findRoot(`${id}_plane`) as Root | undefined;
    if (!plane?.children?.length) return false;
    this.#canvas.setRootElement(plane);
    return true;
  }

  /** What had the focus is gone with its plane. */
  #entered() {
    this.begin();
    const focused = document.activeElement;
    if (focused === document.body || this.#container.contains(focused)) this.#canvas.focus();
  }

  /** Shows an element, in whatever sub-process it is. */
  reveal(id: string) {
    const shape = this.#shape(id);
    if (!shape) return;
    const root = this.#canvas.findRoot(shape) as Root;
    if (root !== this.#canvas.getRootElement()) this.#canvas.setRootElement(root);
    this.#bringIntoView(shape);
  }

  #bringIntoView(shape: Shape) {
    const { x, y, width, height } = this.#canvas.viewbox();
    const inside =
      shape.x >= x && shape.y >= y && shape.x + shape.width <= x + width && shape.y + shape.height <= y + height;
    if (!inside) this.#center(shape, this.#canvas.zoom());
  }

  /** The height in pixels at which all of the plane can be read; 0 if it is too wide for that anyway. */
  readableHeight() {
    const { inner, outer } = this.#canvas.viewbox();
    const needed = (side: 'width' | 'height') => Math.ceil(inner[side] * READABLE_SCALE) + 2 * MARGIN_PX + 1;
    return needed('width') <= outer.width ? needed('height') : 0;
  }

  /** The first view of a plane: all of it, or what matters in it if all would be too small to read. */
  begin() {
    this.fit();
    const important = this.#canvas.zoom() < READABLE_SCALE && this.#important(this.#shown());
    if (!important) return;
    const { inner, outer } = this.#canvas.viewbox();
    // In the middle, unless that would leave room unused beyond the edge of the model.
    const middle = (at: 'x' | 'y', side: 'width' | 'height') => {
      const half = Math.min(inner[side], (outer[side] - 2 * MARGIN_PX) / CLOSE_SCALE) / 2;
      const wanted = important[at] + important[side] / 2;
      return Math.min(Math.max(wanted, inner[at] + half), inner[at] + inner[side] - half);
    };
    this.#center({ x: middle('x', 'width'), y: middle('y', 'height'), width: 0, height: 0 }, CLOSE_SCALE);
    this.#fitted = this.#view();
  }

  fit() {
    this.#canvas.resized();
    const { inner, outer } = this.#canvas.viewbox();
    const room = (side: 'width' | 'height') => (outer[side] - 2 * MARGIN_PX) / inner[side];
    const scale = Math.min(1.1, room('width'), room('height'));
    if (scale > 0) this.#center(inner, scale);
    this.#fitted = this.#view();
  }

  /** One step in (1) or out (-1). */
  zoom(step: number) {
    zoomBy(this.#canvas, 1.3 ** step);
  }

  #center(box: { x: number; y: number; width: number; height: number }, scale: number) {
    const { outer } = this.#canvas.viewbox();
    const [width, height] = [outer.width / scale, outer.height / scale];
    const [x, y] = [box.x + (box.width - width) / 2, box.y + (box.height - height) / 2];
    if (width > 0 && height > 0) this.#canvas.viewbox({ x, y, width, height });
  }

  #view = () => this.#svg().querySelector('.viewport')?.getAttribute('transform') ?? '';

  #resized() {
    if (this.#view() === this.#fitted) this.begin();
    else this.#canvas.resized();
  }
}
