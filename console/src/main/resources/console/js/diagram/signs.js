// The signs inside of events, gateways and tasks, drawn in a square of 16 by 16.
import { s } from '../dom.js';

/** @typedef {import('../dom.js').VNode} VNode */

/** Outlines of what triggers an event. @type {Record<string, string>} */
const EVENTS = {
  message: 'M1.5 3.5h13v9h-13zM1.5 3.5 8 9l6.500-5.500',
  timer: 'M8 1.500a6.500 6.500 0 1 0 0 13a6.500 6.500 0 1 0 0-13M8 4.200V8l2.700 1.900',
  error: 'M1.700 13.800 5.400 3.600l4.300 5.200 4.200-6.600-3.400 10.500-4.600-5.300z',
  signal: 'M8 2 14.500 13.200H1.500z',
  escalation: 'M8 1.600 12.800 14 8 9.300 3.200 14z',
  compensate: 'M8 3.500v9L1.500 8zM14.500 3.500v9L8 8z',
  conditional: 'M3 1.500h10v13H3zM5 4.500h6M5 7h6M5 9.500h6M5 12h6',
  link: 'M1.500 6h7.500V3l5.500 5-5.500 5v-3H1.500z',
  terminate: 'M8 1.800a6.200 6.200 0 1 0 0 12.400a6.200 6.200 0 1 0 0-12.400',
  cancel: 'M3.600 1.800 8 6.200l4.400-4.400 1.800 1.800L9.800 8l4.400 4.400-1.800 1.800L8 9.800l-4.400 4.400-1.800-1.800L6.200 8 1.800 3.600z',
  multiple: 'M8 1.500 14.500 6.300 12 14H4L1.500 6.300z',
  parallelMultiple: 'M6.300 1.800h3.400v4.500h4.500v3.400H9.700v4.500H6.300V9.700H1.800V6.300h4.500z',
};

/** @type {Record<string, string>} */
const GATEWAYS = {
  exclusiveGateway: 'M4 3.200 12 12.800M12 3.200 4 12.800',
  parallelGateway: 'M8 1.800v12.400M1.800 8h12.400',
  inclusiveGateway: 'M8 2.600a5.400 5.400 0 1 0 0 10.800a5.400 5.400 0 1 0 0-10.800',
  complexGateway: 'M8 1.800v12.400M1.800 8h12.400M3.700 3.700l8.600 8.600M12.300 3.700l-8.600 8.600',
  eventBasedGateway: 'M8 .800a7.200 7.200 0 1 0 0 14.400a7.200 7.200 0 1 0 0-14.400M8 4.200l3.900 2.900-1.500 4.500H5.600L4.100 7.100z',
};

/** @type {Record<string, string>} */
const TASKS = {
  serviceTask: 'M8 5.600a2.400 2.400 0 1 0 0 4.800a2.400 2.400 0 1 0 0-4.800M8 1.500v2M8 12.500v2M1.500 8h2M12.500 8h2M3.400 3.400l1.400 1.400M11.200 11.200l1.400 1.400M12.600 3.400l-1.400 1.400M4.800 11.200l-1.400 1.400M8 3.500a4.500 4.500 0 1 0 0 9a4.500 4.500 0 1 0 0-9',
  userTask: 'M8 2a2.900 2.900 0 1 0 0 5.800a2.900 2.900 0 1 0 0-5.800M2.200 14.200c0-3.300 2.400-5 5.800-5s5.800 1.700 5.800 5z',
  scriptTask: 'M4 1.800h9c-3 2.400 1 6.400-2 12.400H2c3-5-1-10 2-12.400M5 5h5M5.600 8h5M5 11h5',
  sendTask: EVENTS.message ?? '',
  receiveTask: EVENTS.message ?? '',
  manualTask: 'M2 6.500c1.500-2 3-3 5-3h2c1 0 1 1.500 0 1.600H7M7 6.800h6.500c1 0 1 1.600 0 1.600H8M8.500 8.500h4.300c1 0 1 1.500 0 1.500H8.500M8.500 10h3.300c1 0 1 1.500 0 1.500H6c-2 0-3-.5-4-1.500z',
  businessRuleTask: 'M1.800 3h12.400v10.500H1.800zM1.800 6.200h12.400M1.800 9.800h12.400M5.800 6.200v7.300',
};

/** @type {Record<string, string>} */
const MARKERS = {
  parallel: 'M4 2.500v11M8 2.500v11M12 2.500v11',
  sequential: 'M2.500 4h11M2.500 8h11M2.500 12h11',
  loop: 'M6 13.300A5.600 5.600 0 1 1 10.400 13M6 13.300V9.800M6 13.300H2.500',
  compensation: EVENTS.compensate ?? '',
  collapsed: 'M2 2h12v12H2zM8 4.500v7M4.500 8h7',
  adHoc: 'M2 9.500c2-4 4-4 6-1.500s4 2.500 6-1.500',
};

/** @param {string} path @param {number} x of its middle @param {number} y @param {number} size @param {string} kind class @returns {VNode} */
function sign(path, x, y, size, kind) {
  const scale = size / 16;
  return s('path', { class: `sign ${kind}`, d: path, transform: `translate(${x - size / 2} ${y - size / 2}) scale(${scale})` });
}

/** @param {import('./model.js').Shape} shape @returns {VNode | null} */
export function eventSign({ event, type, bounds }) {
  const path = EVENTS[event];
  if (!path) return null;
  const throws = type === 'endEvent' || type === 'intermediateThrowEvent';
  return sign(path, bounds.x + bounds.width / 2, bounds.y + bounds.height / 2, bounds.width * 0.5, throws ? 'full' : '');
}

/** @param {import('./model.js').Shape} shape @returns {VNode | null} */
export function gatewaySign({ type, bounds }) {
  const path = GATEWAYS[type];
  const size = bounds.width * (type === 'eventBasedGateway' ? 0.52 : 0.42);
  return path ? sign(path, bounds.x + bounds.width / 2, bounds.y + bounds.height / 2, size, type === 'eventBasedGateway' ? 'thin' : 'bold') : null;
}

/** @param {import('./model.js').Shape} shape @returns {VNode | null} */
export function taskSign({ type, bounds }) {
  const path = TASKS[type];
  return path ? sign(path, bounds.x + 14, bounds.y + 14, 15, type === 'sendTask' ? 'full' : '') : null;
}

/** What stands at the lower edge of an activity. @param {import('./model.js').Shape} shape @returns {VNode[]} */
export function markers(shape) {
  const names = [shape.compensation ? 'compensation' : '', shape.repeats, isCollapsed(shape) ? 'collapsed' : '', shape.type === 'adHocSubProcess' ? 'adHoc' : ''].filter(Boolean);
  const { x, y, width, height } = shape.bounds;
  return names.map((name, at) => sign(MARKERS[name] ?? '', x + width / 2 + (at - (names.length - 1) / 2) * 18, y + height - 10, 13, ''));
}

/** @param {import('./model.js').Shape} shape */
export const isCollapsed = (shape) => !shape.expanded && /ubProcess$|^transaction$/.test(shape.type);

/** The sign alone, for lists. @param {string} type of the element, as in the model @param {string} event @returns {VNode} */
export function icon(type, event = '') {
  const path = EVENTS[event] ?? GATEWAYS[type] ?? TASKS[type];
  const round = /Event$/.test(type);
  return s('svg', { class: 'icon', viewBox: '0 0 16 16', 'aria-hidden': 'true' },
    path ? s('path', { class: 'sign', d: path }) : round ? s('circle', { class: 'sign', cx: 8, cy: 8, r: 6 }) : s('rect', { class: 'sign', x: 2, y: 3, width: 12, height: 10, rx: 2 }));
}
