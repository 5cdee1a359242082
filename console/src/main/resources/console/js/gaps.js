// Says on every page when the history lacks something: lists and counts are then too short.
import { get } from './api.js';
import { h } from './dom.js';
import { when } from './format.js';

/** @typedef {{partitionId: number, gaps: {from: string | null, to: string}[]}} PartitionHistory */

const EVERY_MS = 15_000;
const MOST_NAMED = 3;

/** @type {PartitionHistory[]} */
let partitions = [];
let readAtMs = -Infinity;

/** Asks again if the last answer is old. A failure keeps what is known: the page tells of its own. @param {() => void} changed */
export async function readGaps(changed) {
  if (performance.now() - readAtMs < EVERY_MS) return;
  readAtMs = performance.now();
  const status = await get('history/status').catch(() => null);
  if (!status) return;
  partitions = status.partitions;
  changed();
}

export function gapNotice() {
  const gaps = partitions.flatMap(({ partitionId, gaps }) => gaps.map(({ from, to }) => `${from ? `from ${when(from)} to` : 'until'} ${when(to)} on partition ${partitionId}`));
  if (!gaps.length) return null;
  const more = gaps.length > MOST_NAMED ? `, and ${gaps.length - MOST_NAMED} more` : '';
  return h('div', { class: 'problem offline', role: 'status', key: 'gaps' }, `The history has a gap ${gaps.slice(0, MOST_NAMED).join(', ')}${more}. What ended in that time is not shown or counted.`);
}
