// What the colours of a diagram stand for.
import type { ElementFigures } from '../../api/types';
import type { Heat } from '../../diagram/looks';
import { count, engineNow, span } from '../../ui/format';

export interface Measure {
  name: string;
  /** Null leaves an element without colour. */
  of: (element: ElementFigures) => number | null;
  text: (value: number) => string;
  /** It shows the present instead of the period, and needs the start of each element's longest wait. */
  isOfWaits?: boolean;
}

// Events and gateways that take no time would only hide the rest.
const BY_MEDIAN: Measure = { name: 'Median', of: ({ medianMs }) => medianMs || null, text: span };

/** At least 1, since the browser's clock may be behind the server's. */
export const longestWaitMs = ({ oldestActiveDate }: ElementFigures) =>
  oldestActiveDate ? Math.max(1, engineNow() - Date.parse(oldestActiveDate)) : null;

function describeWait(element: ElementFigures) {
  const ms = longestWaitMs(element);
  return `${count(element.active)}${ms === null ? '' : ` · ${span(ms)}`}`;
}

export const MEASURES = new Map<string, Measure>([
  ['', BY_MEDIAN],
  ['p95', { name: 'p95', of: ({ p95Ms }) => p95Ms || null, text: span }],
  ['count', { name: 'Count', of: ({ completed, canceled }) => completed + canceled || null, text: count }],
  ['incidents', { name: 'Incidents', of: ({ incidents }) => incidents || null, text: count }],
  ['waiting', { name: 'Waiting now', of: ({ active }) => active || null, text: count, isOfWaits: true }],
  ['wait', { name: 'Longest wait', of: longestWaitMs, text: span, isOfWaits: true }],
]);

export const measureOf = (query: URLSearchParams) => MEASURES.get(query.get('heat') ?? '') ?? BY_MEDIAN;

export const hottest = (elements: ElementFigures[], measure: Measure) =>
  Math.max(0, ...elements.map((element) => measure.of(element) ?? 0));

/** `most` gets the strongest colour. By the root, so that one outlier does not make all others look alike. */
export function heatOf(elements: ElementFigures[], measure: Measure, most: number) {
  const heat = new Map<string, Heat>();
  for (const element of elements) {
    const value = measure.of(element);
    if (value === null) continue;
    const label = measure.isOfWaits ? describeWait(element) : measure.text(value);
    heat.set(element.elementId, { value: Math.sqrt(value / most), label });
  }
  return heat;
}
