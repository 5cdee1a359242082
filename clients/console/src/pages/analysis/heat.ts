// What the colours of a diagram stand for.
import type { ElementFigures } from '../../api/types';
import type { Heat } from '../../diagram/looks';
import { count, span } from '../../ui/format';

export interface Measure {
  name: string;
  /** Null leaves an element without colour. */
  of: (element: ElementFigures) => number | null;
  text: (value: number) => string;
}

// Events and gateways that take no time would only hide the rest.
export const BY_MEDIAN: Measure = { name: 'Median', of: ({ medianMs }) => medianMs || null, text: span };

export const MEASURES = new Map<string, Measure>([
  ['', BY_MEDIAN],
  ['p95', { name: 'p95', of: ({ p95Ms }) => p95Ms || null, text: span }],
  ['count', { name: 'Count', of: ({ completed, canceled }) => completed + canceled || null, text: count }],
  ['incidents', { name: 'Incidents', of: ({ incidents }) => incidents || null, text: count }],
]);

export const hottest = (elements: ElementFigures[], measure: Measure) =>
  Math.max(0, ...elements.map((element) => measure.of(element) ?? 0));

/** `most` gets the strongest colour. By the root, so that one outlier does not make all others look alike. */
export function heatOf(elements: ElementFigures[], measure: Measure, most: number) {
  const heat = new Map<string, Heat>();
  for (const element of elements) {
    const value = measure.of(element);
    if (value !== null) heat.set(element.elementId, { value: Math.sqrt(value / most), label: measure.text(value) });
  }
  return heat;
}
