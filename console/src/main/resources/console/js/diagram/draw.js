// A model as SVG, by the coordinates that it brings along: nothing is laid out here.
import { s } from '../dom.js';
import { words } from '../format.js';
import { eventSign, gatewaySign, isCollapsed, markers, taskSign } from './signs.js';
import { widthOf, wrap } from './text.js';

/**
 * @typedef {import('../dom.js').VNode} VNode
 * @typedef {import('./model.js').Picture} Picture
 * @typedef {import('./model.js').Shape} Shape
 * @typedef {import('./model.js').Edge} Edge
 * @typedef {import('./model.js').Bounds} Bounds
 * @typedef {{active?: number, incidents?: number, completed?: number, canceled?: number}} Counts
 * @typedef {{counts?: Map<string, Counts>, taken?: Set<string>, selected?: string, marked?: Map<string, string>, onSelect?: (id: string) => void}} State
 */

const SIZE = 12;
const LINE = 14;

/** What does not change while an instance runs is drawn once. @type {WeakMap<Shape, VNode[]>} */
const still = new WeakMap();

/** What was drawn last, and of what. @type {WeakMap<Shape | Edge, {of: string, drawn: VNode}>} */
const latest = new WeakMap();

/** Elements that can be selected have the role of a button; who shows them listens. @param {Picture} model @param {State} state @returns {VNode[]} */
export function draw(model, state) {
  const areas = model.shapes.filter(isArea).sort((a, b) => area(b) - area(a));
  const boundary = model.shapes.filter((shape) => shape.type === 'boundaryEvent');
  const others = model.shapes.filter((shape) => !isArea(shape) && shape.type !== 'boundaryEvent');
  return [
    ...areas.map((shape) => element(shape, state)),
    ...model.edges.map((edge) => flow(edge, state)),
    ...[...others, ...boundary].map((shape) => element(shape, state)),
  ];
}

/** Everything that is drawn, labels included. @param {Picture} model @returns {Bounds} */
export function extent(model) {
  const boxes = [...model.shapes.flatMap((one) => [one.bounds, ...(one.label ? [one.label] : [])]), ...model.edges.flatMap((one) => [...one.points.map(({ x, y }) => ({ x, y, width: 0, height: 0 })), ...(one.label ? [one.label] : [])])];
  if (!boxes.length) return { x: 0, y: 0, width: 0, height: 0 };
  let [left, top, right, bottom] = [Infinity, Infinity, -Infinity, -Infinity];
  for (const box of boxes) {
    left = Math.min(left, box.x);
    top = Math.min(top, box.y);
    right = Math.max(right, box.x + box.width);
    bottom = Math.max(bottom, box.y + box.height);
  }
  return { x: left, y: top, width: right - left, height: bottom - top };
}

const isPool = (/** @type {Shape} */ { type }) => type === 'participant' || type === 'lane';
const isArea = (/** @type {Shape} */ shape) => isPool(shape) || shape.type === 'group' || (/ubProcess$|^transaction$/.test(shape.type) && shape.expanded);
const area = (/** @type {Shape} */ { bounds }) => bounds.width * bounds.height;

/** @param {Shape} shape @param {State} state @returns {VNode} */
function element(shape, state) {
  const counts = state.counts?.get(shape.id) ?? {};
  const mark = state.marked?.get(shape.id) ?? '';
  const classes = ['element', shape.type, counts.incidents ? 'incident' : '', tokens(counts) ? 'active' : counts.completed ? 'done' : '', state.selected === shape.id ? 'selected' : '', mark];
  const selects = state.onSelect && !isPool(shape) && !/^(group|textAnnotation|data)/.test(shape.type);
  return unlessSame(shape, `${classes.join()} ${selects} ${counts.active} ${counts.incidents} ${counts.completed}`, () => {
    let drawn = still.get(shape);
    if (!drawn) still.set(shape, (drawn = isBeside(shape) ? [...text(shape), ...outline(shape)] : [...outline(shape), ...text(shape)]));
    return s('g', {
      key: shape.id, class: classes.filter(Boolean).join(' '), 'data-element': shape.id, ...(selects ? { tabindex: 0, role: 'button', 'aria-label': describe(shape, counts) } : {}),
    }, drawn, badges(shape, counts));
  });
}

/** The drawing of before, if it was of the same: pages are drawn again at every change and key, and models are large. @param {Shape | Edge} one @param {string} of @param {() => VNode} draw */
function unlessSame(one, of, draw) {
  const before = latest.get(one);
  if (before?.of === of) return before.drawn;
  const drawn = draw();
  latest.set(one, { of, drawn });
  return drawn;
}

/** Whether its name stands outside, where it may touch the outline. */
const isBeside = (/** @type {Shape} */ { type }) => /Event$|Gateway$|^data/.test(type);

/** @param {Shape} shape @param {Counts} counts */
function describe(shape, counts) {
  const kind = words(shape.type.replace(/[A-Z]/g, (letter) => `_${letter}`)).toLowerCase();
  const state = [counts.active ? `${counts.active} running` : '', counts.incidents ? `${counts.incidents} with an incident` : '', counts.completed ? `${counts.completed} completed` : ''];
  return [shape.name || shape.id, ...state, kind].filter(Boolean).join(', ');
}

/** @param {Shape} shape @returns {VNode[]} */
function outline(shape) {
  const { x, y, width, height } = shape.bounds;
  const [middleX, middleY, radius] = [x + width / 2, y + height / 2, width / 2];
  if (shape.type.endsWith('Event')) {
    const dashed = shape.interrupting ? '' : ' dashed';
    const double = /^(intermediate|boundary)/.test(shape.type);
    return [
      s('circle', { class: `outline${shape.type === 'endEvent' ? ' thick' : ''}${dashed}`, cx: middleX, cy: middleY, r: radius }),
      ...(double ? [s('circle', { class: `inner${dashed}`, cx: middleX, cy: middleY, r: radius - 3 })] : []), ...some(eventSign(shape)),
    ];
  }
  if (shape.type.endsWith('Gateway')) {
    return [s('path', { class: 'outline', d: `M${middleX} ${y}L${x + width} ${middleY}L${middleX} ${y + height}L${x} ${middleY}Z` }), ...some(gatewaySign(shape))];
  }
  if (shape.type === 'textAnnotation') return [s('path', { class: 'bracket', d: `M${x + 10} ${y}H${x}V${y + height}H${x + 10}` })];
  if (shape.type.startsWith('dataStore')) return [s('path', { class: 'outline', d: `M${x} ${y + 6}c0-8 ${width}-8 ${width} 0V${y + height - 6}c0 8 ${-width} 8 ${-width} 0ZM${x} ${y + 6}c0 8 ${width} 8 ${width} 0` })];
  if (shape.type.startsWith('data')) return [s('path', { class: 'outline', d: `M${x} ${y}H${x + width - 10}L${x + width} ${y + 10}V${y + height}H${x}Z` })];
  if (isPool(shape)) {
    const band = shape.type === 'participant' && shape.expanded ? [s('path', { class: 'inner', d: shape.horizontal ? `M${x + 30} ${y}V${y + height}` : `M${x} ${y + 30}H${x + width}` })] : [];
    return [s('rect', { class: 'outline', x, y, width, height }), ...band];
  }
  const thick = shape.type === 'callActivity' ? ' thick' : '';
  const dotted = shape.triggeredByEvent || shape.type === 'group' ? ' dashed' : '';
  return [
    s('rect', { class: `outline${thick}${dotted}`, x, y, width, height, rx: 9 }),
    ...(shape.type === 'transaction' ? [s('rect', { class: 'inner', x: x + 3, y: y + 3, width: width - 6, height: height - 6, rx: 7 })] : []), ...some(taskSign(shape)), ...markers(shape),
  ];
}

/** @template T @param {T | null} one @returns {T[]} */
const some = (one) => (one ? [one] : []);

/** @param {Shape} shape @returns {VNode[]} */
function text(shape) {
  if (!shape.name) return [];
  const { x, y, width, height } = shape.bounds;
  if (isPool(shape)) {
    const turned = shape.horizontal;
    const [middleX, middleY] = turned ? [x + 15, y + height / 2] : [x + width / 2, y + 15];
    const lines = wrap(shape.name, (turned ? height : width) - 10, shape.type === 'lane' ? 1 : 2, SIZE);
    return [s('text', { class: 'label pool', transform: `translate(${middleX} ${middleY})${turned ? ' rotate(-90)' : ''}` }, lines.map((line, at) => s('tspan', { x: 0, y: (at - (lines.length - 1) / 2) * LINE }, line)))];
  }
  if (shape.type === 'textAnnotation') return [lines(wrap(shape.name, width - 10, Math.max(1, Math.floor(height / LINE)), SIZE), x + 6, y + 12, 'label start')];
  if (isBeside(shape)) {
    const label = shape.label ?? { x: x + width / 2 - 45, y: y + height + 6, width: 90, height: LINE };
    return [lines(wrap(shape.name, Math.max(label.width + 6, 60), 5, SIZE), label.x + label.width / 2, label.y + 11, 'label beside')];
  }
  if (isArea(shape)) return [lines(wrap(shape.name, width - 20, 1, SIZE), x + width / 2, y + 18, 'label strong')];
  const room = isCollapsed(shape) || shape.repeats || shape.compensation ? height - 22 : height - 8;
  const wrapped = wrap(shape.name, width - 12, Math.max(1, Math.floor(room / LINE)), SIZE);
  return [lines(wrapped, x + width / 2, y + 4 + room / 2 - ((wrapped.length - 1) * LINE) / 2 + 4, 'label')];
}

/** @param {string[]} wrapped @param {number} x @param {number} y of the first line @param {string} kind */
const lines = (wrapped, x, y, kind) => s('text', { class: kind }, wrapped.map((line, at) => s('tspan', { x, y: y + at * LINE }, at < wrapped.length - 1 ? `${line} ` : line)));

/** @param {Edge} edge @param {State} state @returns {VNode} */
function flow(edge, state) {
  const taken = state.taken?.has(edge.id) ? ' taken' : '';
  return unlessSame(edge, taken, () => s('g', { key: edge.id, class: `flow ${edge.type}${taken}`, 'data-element': edge.id }, flowLines(edge)));
}

/** @param {Edge} edge @returns {VNode[]} */
function flowLines({ type, name, points, label, isDefault, isConditional }) {
  const [first, second] = points;
  const [before, end] = points.slice(-2);
  if (!first || !second || !before || !end) return [];
  const drawn = [s('path', { class: 'line', d: points.map(({ x, y }, at) => `${at ? 'L' : 'M'}${x} ${y}`).join('') })];
  if (type === 'sequenceFlow' || type === 'messageFlow') drawn.push(s('path', { class: 'head', d: 'M0 0-9-4.500V4.500Z', transform: `translate(${end.x} ${end.y}) rotate(${angle(before, end)})` }));
  const start = `translate(${first.x} ${first.y}) rotate(${angle(first, second)})`;
  if (isDefault) drawn.push(s('path', { class: 'line', d: 'M7 5 11-5', transform: start }));
  if (type === 'messageFlow') drawn.push(s('circle', { class: 'outline', cx: first.x, cy: first.y, r: 3.5 }));
  if (name) {
    const upright = Math.abs(first.x - second.x) < Math.abs(first.y - second.y);
    const middle = { x: (first.x + second.x) / 2 + (upright ? 6 + widthOf(name, SIZE) / 2 : 0), y: (first.y + second.y) / 2 - (upright ? 7 : 18) };
    const box = label ?? { ...middle, width: 0, height: 0 };
    drawn.push(lines(wrap(name, Math.max(box.width + 6, 60), 4, SIZE), box.x + box.width / 2, box.y + 11, `label${isConditional ? ' condition' : ''}`));
  }
  return drawn;
}

/** @param {import('./model.js').Point} from @param {import('./model.js').Point} to in degrees */
const angle = (from, to) => Math.round((Math.atan2(to.y - from.y, to.x - from.x) * 1800) / Math.PI) / 10;

/** The server counts a token that has an incident under `incidents` alone. @param {Counts} [counts] */
export const tokens = ({ active = 0, incidents = 0 } = {}) => active + incidents;

/** Counts at the upper edge: what runs, what has stopped. @param {Shape} shape @param {Counts} counts @returns {VNode[]} */
function badges({ bounds }, counts) {
  const incidents = counts.incidents ?? 0;
  const running = counts.active ?? 0;
  /** @type {[number, string][]} */
  const shown = [[running, 'running'], [incidents, 'stopped'], [tokens(counts) ? 0 : (counts.completed ?? 0), 'ended']];
  let right = bounds.x + bounds.width + 8;
  return shown.filter(([value, kind]) => value > (kind === 'ended' ? 1 : 0)).reverse().map(([value, kind]) => {
    const text = value > 99_999 ? `${Math.floor(value / 1000)}k` : String(value);
    const width = Math.max(20, widthOf(text, 12) + 13);
    right -= width + 2;
    return s('g', { key: `badge-${kind}`, class: `badge ${kind}`, transform: `translate(${right} ${bounds.y - 11})` }, s('rect', { width, height: 20, rx: 10 }), s('text', { x: width / 2, y: 14.2 }, text));
  });
}
