// The window through which a diagram is seen: drag to move, buttons or Ctrl and the wheel to zoom, two fingers on a phone.
import { app } from '../app.js';
import { h, s } from '../dom.js';
import { draw, extent, tokens } from './draw.js';

const MARGIN = 28;

export class Canvas {
  /** @type {SVGSVGElement | null} */
  #svg = null;
  /** @type {import('./model.js').Bounds} */
  #view = { x: 0, y: 0, width: 1, height: 1 };
  #model;
  /** The whole, or the inside of a collapsed sub-process. @type {import('./model.js').Picture} */
  #picture;
  /** @type {Map<number, {x: number, y: number}>} */
  #fingers = new Map();
  #moved = false;
  #touched = false;
  /** @type {Map<string, import('./draw.js').Counts> | undefined} */
  #counts;

  /** @param {import('./model.js').Model} model */
  constructor(model) {
    this.#model = this.#picture = model;
  }

  /** @param {import('./draw.js').State} state */
  view(state) {
    this.#counts = state.counts;
    // One listener for all elements, so that those that stay as they are need not be touched.
    const select = (/** @type {Event} */ event) => {
      const id = /** @type {SVGElement} */ (event.target).closest('[role="button"]')?.getAttribute('data-element');
      if (id && !this.#moved) state.onSelect?.(id);
    };
    return h('div', { class: 'canvas', key: 'canvas' },
      s('svg', {
        ref: (/** @type {SVGSVGElement} */ svg) => this.#begin(svg), role: 'group', 'aria-label': 'Diagram', onpointerdown: (/** @type {PointerEvent} */ event) => this.#down(event),
        onpointermove: (/** @type {PointerEvent} */ event) => this.#move(event), onpointerup: (/** @type {PointerEvent} */ event) => this.#up(event), onpointercancel: (/** @type {PointerEvent} */ event) => this.#up(event),
        onclick: select, onkeydown: (/** @type {KeyboardEvent} */ event) => event.key === 'Enter' && select(event),
      }, draw(this.#picture, state)),
      h('div', { class: 'canvas-tools' }, this.#inside(),
        h('button', { type: 'button', title: 'Zoom in', onclick: () => this.zoom(0.8) }, '+'),
        h('button', { type: 'button', title: 'Zoom out', onclick: () => this.zoom(1.25) }, '−'),
        h('button', { type: 'button', onclick: () => this.fit() }, 'Fit')));
  }

  /** Leads into collapsed sub-processes, and out again. */
  #inside() {
    const { inner } = this.#model;
    if (!inner.length) return null;
    const choose = (/** @type {Event} */ event) => {
      this.#picture = inner.find((one) => one.id === /** @type {HTMLSelectElement} */ (event.target).value) ?? this.#model;
      app.redraw();
      queueMicrotask(() => this.fit());
    };
    return h('select', { 'aria-label': 'Part of the diagram', onchange: choose }, h('option', { value: '' }, 'Whole process'), inner.map((one) => h('option', { key: one.id, value: one.id }, `Inside ${one.name}`)));
  }

  /** @param {SVGSVGElement} svg */
  #begin(svg) {
    this.#svg = svg;
    this.#touched = false;
    svg.addEventListener('wheel', (event) => this.#wheel(event), { passive: false });
    new ResizeObserver(() => this.#touched || this.#start()).observe(svg);
  }

  /** Where something happens, if the whole model would be too small to read. */
  #start() {
    this.fit();
    const scale = this.#view.width / (this.#svg?.clientWidth || 1);
    const busy = this.#picture.shapes.filter(({ id }) => tokens(this.#counts?.get(id))).sort((a, b) => (this.#counts?.get(b.id)?.incidents ?? 0) - (this.#counts?.get(a.id)?.incidents ?? 0))[0];
    if (scale < 2.2 || !busy) return;
    const [width, height] = [(this.#view.width / scale) * 1.2, (this.#view.height / scale) * 1.2];
    this.#show({ x: busy.bounds.x + busy.bounds.width / 2 - width / 2, y: busy.bounds.y + busy.bounds.height / 2 - height / 2, width, height });
  }

  /** Shows the whole model, but never larger than life. */
  fit() {
    const box = extent(this.#picture);
    const { clientWidth, clientHeight } = /** @type {SVGSVGElement} */ (this.#svg);
    const [width, height] = [box.width + 2 * MARGIN, box.height + 2 * MARGIN];
    const scale = Math.max(width / (clientWidth || 1), height / (clientHeight || 1), 0.9);
    const seen = { width: clientWidth * scale, height: clientHeight * scale };
    this.#touched = false;
    this.#show({ x: box.x + box.width / 2 - seen.width / 2, y: box.y + box.height / 2 - seen.height / 2, ...seen });
  }

  /** @param {number} factor below 1 to come closer @param {{x: number, y: number}} [at] what stays in place */
  zoom(factor, at) {
    const { x, y, width, height } = this.#view;
    const fixed = at ?? { x: x + width / 2, y: y + height / 2 };
    const limited = Math.min(Math.max(width * factor, 120), 60_000) / width;
    this.#touched = true;
    this.#show({ x: fixed.x - (fixed.x - x) * limited, y: fixed.y - (fixed.y - y) * limited, width: width * limited, height: height * limited });
  }

  /** @param {import('./model.js').Bounds} view */
  #show(view) {
    this.#view = view;
    this.#svg?.setAttribute('viewBox', `${view.x} ${view.y} ${Math.max(1, view.width)} ${Math.max(1, view.height)}`);
  }

  /** @param {number} clientX @param {number} clientY */
  #place(clientX, clientY) {
    const box = /** @type {SVGSVGElement} */ (this.#svg).getBoundingClientRect();
    return { x: this.#view.x + ((clientX - box.left) / box.width) * this.#view.width, y: this.#view.y + ((clientY - box.top) / box.height) * this.#view.height };
  }

  /** The wheel alone scrolls the page. @param {WheelEvent} event */
  #wheel(event) {
    if (!event.ctrlKey && !event.metaKey) return;
    event.preventDefault();
    this.zoom(Math.exp(Math.max(-60, Math.min(60, event.deltaY)) / 250), this.#place(event.clientX, event.clientY));
  }

  /** @param {PointerEvent} event */
  #down(event) {
    if (!this.#fingers.size) this.#moved = false;
    this.#fingers.set(event.pointerId, { x: event.clientX, y: event.clientY });
  }

  /** @param {PointerEvent} event */
  #move(event) {
    const last = this.#fingers.get(event.pointerId);
    if (!last || !this.#svg) return;
    const [dx, dy] = [event.clientX - last.x, event.clientY - last.y];
    // A hand that trembles still clicks.
    if (!this.#moved && Math.hypot(dx, dy) < 4) return;
    if (!this.#moved) this.#svg.setPointerCapture(event.pointerId);
    this.#moved = this.#touched = true;
    const other = [...this.#fingers].find(([id]) => id !== event.pointerId)?.[1];
    this.#fingers.set(event.pointerId, { x: event.clientX, y: event.clientY });
    if (other) {
      const before = Math.hypot(last.x - other.x, last.y - other.y);
      const after = Math.hypot(event.clientX - other.x, event.clientY - other.y);
      if (before && after) this.zoom(before / after, this.#place((event.clientX + other.x) / 2, (event.clientY + other.y) / 2));
      return;
    }
    const scale = this.#view.width / this.#svg.clientWidth;
    this.#show({ ...this.#view, x: this.#view.x - dx * scale, y: this.#view.y - dy * scale });
  }

  /** @param {PointerEvent} event */
  #up(event) {
    this.#fingers.delete(event.pointerId);
    // The click that ends a drag comes before this.
    setTimeout(() => (this.#moved = this.#fingers.size > 0));
  }
}
