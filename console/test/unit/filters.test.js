import assert from 'node:assert/strict';
import { test } from 'node:test';
import { changed, parse, to } from '../../src/main/resources/console/js/address.js';
import { instanceFilter, quick } from '../../src/main/resources/console/js/filters.js';

/** @param {string} text */
const filterOf = (text) => instanceFilter(new URLSearchParams(text));

test('should make a search of what the address says', () => {
  assert.deepEqual(filterOf('process=order&version=2&state=active&incident=yes&error=time*out'), { processDefinitionId: 'order', processDefinitionVersion: 2, state: 'ACTIVE', hasIncident: true, errorMessage: { $like: '*time\\*out*' } });
});

test('should compare variables as JSON', () => {
  const filter = filterOf('variable=amount%3D20&variable=city%3DBern&variable=id%3D%220815%22&variable=zip%3D0815');

  assert.deepEqual(filter.variables, [{ name: 'amount', value: '20' }, { name: 'city', value: '"Bern"' }, { name: 'id', value: '"0815"' }, { name: 'zip', value: '"0815"' }]);
});

test('should keep all digits of a key', () => {
  assert.deepEqual(filterOf('key=9007199254740993'), { processInstanceKey: '9007199254740993' });
  assert.deepEqual(filterOf('key=1,2'), { processInstanceKey: { $in: ['1', '2'] } });
});

test('should search within a time', () => {
  assert.deepEqual(filterOf('from=2026-01-01T00:00Z&to=2026-02-01T00:00Z').startDate, { $gte: '2026-01-01T00:00:00.000Z', $lte: '2026-02-01T00:00:00.000Z' });
});

test('should say what is wrong with a filter', () => {
  assert.throws(() => filterOf('version=two'), /whole number as version, but got 'two'/);
  assert.throws(() => filterOf('key=abc'), /number as key/);
  assert.throws(() => filterOf('from=yesterday'), /time such as/);
  assert.throws(() => filterOf('variable=amount'), /name=value/);
});

test('should tell keys, variables and business ids apart', () => {
  assert.deepEqual(quick(' 2251799813685301 '), { key: '2251799813685301' });
  assert.deepEqual(quick('amount = 20'), { variable: 'amount = 20' });
  assert.deepEqual(quick('ORD-17'), { business: 'ORD-17' });
  assert.deepEqual(quick(''), {});
});

test('should keep any text in an address', () => {
  const texts = ['a=b&c', 'ä?#/', '100 %', '"quoted" \\ <b>', '日本'];
  for (const text of texts) {
    const { path, query } = parse(to(['instance', text], { variable: [text, 'x=1'] }));

    assert.deepEqual([path, query.getAll('variable')], [['instance', text], [text, 'x=1']]);
  }
});

test('should change a part of the address and keep the rest', () => {
  assert.equal(changed(parse('#/instances?process=order&page=3'), { page: null, state: 'active' }), '#/instances?process=order&state=active');
  assert.deepEqual(parse('#/instances/%zz').path, ['instances', '%zz']);
});
