import assert from 'node:assert/strict';
import { test } from 'node:test';
import { arrivals } from '../../src/app/arrivals.ts';

/** A search with tasks that were created on these days of March, each with its day as its key. */
const found = (days, totalItems = days.length) => ({
  items: days.map((day) => ({ userTaskKey: String(day), creationDate: `2026-03-0${day}T00:00:00.000Z` })),
  page: { totalItems },
});
const keys = (tasks) => tasks.map((task) => task.userTaskKey);

test('should count a new task, and an old one that was handed over', () => {
  assert.deepEqual(keys(arrivals(found([5, 4]), found([6, 5, 1]))), ['6', '1']);
});

test('should not count a task that has only moved up into a limited search', () => {
  assert.deepEqual(keys(arrivals(found([5, 4], 9), found([6, 3], 8))), ['6']);
});
