import assert from 'node:assert/strict';
import { test } from 'node:test';
import { incidentFilters, instanceFilter, within } from '../../src/pages/instances/filters.ts';

const filterOf = (text) => instanceFilter(new URLSearchParams(text));

test('should make a search of what the address says', () => {
  assert.deepEqual(filterOf('process=order&version=2&state=active&incident=yes&error=time*out'), {
    processDefinitionId: 'order',
    processDefinitionVersion: 2,
    state: 'ACTIVE',
    hasIncident: true,
    errorMessage: { $containsIgnoreCase: 'time*out' },
  });
  assert.deepEqual(filterOf('root=-5&batch=7&parent=8&tag=a&tag=b&business=A*'), {
    incidentErrorHashCode: -5,
    batchOperationKey: '7',
    parentProcessInstanceKey: '8',
    tags: ['a', 'b'],
    businessId: { $like: 'A*' },
  });
});

test('should keep all digits of a key', () => {
  assert.deepEqual(filterOf('key=9007199254740993'), { processInstanceKey: '9007199254740993' });
  assert.deepEqual(filterOf('key=1,2'), { processInstanceKey: { $in: ['1', '2'] } });
});

test('should search for a list of keys and business IDs', () => {
  assert.deepEqual(filterOf('id=1&id=A%2C+B&id=2').$or, [
    { processInstanceKey: { $in: ['1', '2'] } },
    { businessId: { $in: ['1', 'A, B', '2'] } },
  ]);
});

test('should apply both filters by business ID', () => {
  assert.deepEqual(filterOf('business=A*&part=b').businessId, { $like: 'A*', $containsIgnoreCase: 'b' });
  assert.deepEqual(filterOf('business=A&part=b').businessId, { $eq: 'A', $containsIgnoreCase: 'b' });
});

test('should search within a time', () => {
  assert.deepEqual(filterOf('from=2026-01-01T00:00Z&to=2026-02-01T00:00Z').startDate, {
    $gte: '2026-01-01T00:00:00.000Z',
    $lte: '2026-02-01T00:00:00.000Z',
  });
});

test('should say what is wrong with a filter', () => {
  assert.throws(() => filterOf('incident=true'), /yes, no/);
  assert.throws(() => filterOf('process=a&process=b'), /several values for “process”/);
  assert.throws(() => filterOf('version=two'), /whole number as version instead of “two”/);
  assert.throws(() => filterOf('key=abc'), /“abc” is not a key/);
  assert.throws(() => filterOf('from=soon'), /“soon” is not a time/);
  assert.throws(() => filterOf('date=dueDate&period=1h'), /startDate, endDate/);
  assert.throws(() => filterOf('date=endDate&period=1h&ended=2h'), /Remove “Ended after”/);
  assert.throws(() => filterOf('variable=amount'), /name=value/);
  assert.throws(() => filterOf('id=4711000123&business=A'), /Remove “Key or business ID”/);
});

test('should send no empty alternative for a selection of everything', () => {
  assert.deepEqual(within({}, { state: 'ACTIVE' }), { state: 'ACTIVE' });
});

test('should never widen a selection by what a command adds', () => {
  assert.deepEqual(within(filterOf('state=suspended&id=4711000123'), { state: 'ACTIVE' }), {
    state: 'ACTIVE',
    $or: [
      { state: 'SUSPENDED', processInstanceKey: '4711000123' },
      { state: 'SUSPENDED', businessId: '4711000123' },
    ],
  });
});

test('should find the incidents that a list of instances is about', () => {
  const errorMessage = { $containsIgnoreCase: 'smtp' };
  assert.deepEqual(incidentFilters(filterOf('process=shop&incident=yes')), [null]);
  assert.deepEqual(incidentFilters(filterOf('error=smtp&at=mail')), [{ errorMessage, elementId: 'mail' }]);
  assert.deepEqual(incidentFilters(filterOf('cause=+&root=5')), [{ errorPattern: '', errorHashCode: 5 }]);
  assert.deepEqual(incidentFilters(filterOf('element=sub')), [{ elementId: 'sub' }, null]);
  assert.deepEqual(incidentFilters(filterOf('error=smtp&element=sub')), [
    { errorMessage, elementId: 'sub' },
    { errorMessage },
  ]);
});
