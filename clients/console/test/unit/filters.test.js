import assert from 'node:assert/strict';
import { test } from 'node:test';
import { instanceFilter, within } from '../../src/pages/instances/filters.ts';

const filterOf = (text) => instanceFilter(new URLSearchParams(text));

test('should make a search of what the address says', () => {
  assert.deepEqual(filterOf('process=order&version=2&state=active&incident=yes&error=time*out'), {
    processDefinitionId: 'order',
    processDefinitionVersion: 2,
    state: 'ACTIVE',
    hasIncident: true,
    errorMessage: { $like: '*time\\*out*' },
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

test('should search within a time', () => {
  assert.deepEqual(filterOf('from=2026-01-01T00:00Z&to=2026-02-01T00:00Z').startDate, {
    $gte: '2026-01-01T00:00:00.000Z',
    $lte: '2026-02-01T00:00:00.000Z',
  });
});

test('should say what is wrong with a filter', () => {
  assert.throws(() => filterOf('incident=true'), /yes or no/);
  assert.throws(() => filterOf('process=a&process=b'), /one value for 'process'/);
  assert.throws(() => filterOf('version=two'), /whole number as version, but got 'two'/);
  assert.throws(() => filterOf('key=abc'), /number as key/);
  assert.throws(() => filterOf('from=yesterday'), /time such as/);
  assert.throws(() => filterOf('variable=amount'), /name=value/);
  assert.throws(() => filterOf('id=4711000123&business=A'), /there are two/);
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
