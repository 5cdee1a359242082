import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { readTerm, variableFilter } from '../../src/search/grammar.ts';
import { describeFilter } from '../../src/search/reading.ts';
import { CORPUS, corpus, randomOf } from '../support/filter-corpus.js';
import { SEED } from '../support/seed.js';

test('should tell keys, business ids and variables apart', () => {
  const kinds = [' 4711000123 ', '4711', '99999999999999999999', 'ORD-*', 'Hello!', 'amount = 20', ''].map(
    (text) => readTerm(text)?.kind,
  );

  assert.deepEqual(kinds, ['id', 'business', 'business', 'business', 'business', 'variable', undefined]);
});

test('should read comparisons', () => {
  for (const [text, value] of [
    ['a=8001', { $in: ['8001', '"8001"'] }],
    ['a=0815', { $in: ['"0815"'] }],
    ['a="8*"', { $in: ['"8*"'] }],
    ['a == New York', { $in: ['"New York"'] }],
    ['a=x?b=c', { $in: ['"x?b=c"'] }],
    ['a={"b": 1}', { $in: ['{"b":1}'] }],
    ['a!=true', { $notIn: ['true', '"true"'] }],
    ['a!=["paid", "a,[", 1.50]', { $notIn: ['["paid","a,[",1.50]', '"paid"', '"a,["', '1.50'] }],
    ['a!=[1, [2]]', { $notIn: ['[1,[2]]'] }],
    ['a!=[]', { $notIn: ['[]'] }],
    ['a=8?*', { $like: '8\\?*' }],
    ['a=*', { $exists: true }],
    ['a!=*', { $exists: false }],
    ['a>-1', { $gt: '-1' }],
    ['a>=9007199254740993', { $gte: '9007199254740993' }],
    ['a<2026-03-01', { $lt: '"2026-03-01"' }],
    ['a<=1.5', { $lte: '1.5' }],
  ])
    assert.deepEqual(variableFilter(text), { name: 'a', value }, text);
  assert.deepEqual(variableFilter('customer.name=Ada'), { path: 'customer.name', value: { $in: ['"Ada"'] } });
});

test('should say what is not understood', () => {
  for (const text of [
    '=1',
    'a=',
    'a=>1',
    'a<>1',
    'a~b',
    'a>true',
    'a>1*',
    'a!=b*',
    'a={"b":1,}',
    'a="b',
    'a>1 and b=2',
  ])
    assert.throws(() => readTerm(text), /Cannot read .*Use /s, text);
});

test('should refuse dates, amounts and phrases that would be compared as mere text', () => {
  const dates = [
    'today',
    'now()',
    'now-7d',
    'last week',
    'March 1',
    'P7D',
    '2026-3-1',
    '2026-13-45',
    '2026-03-01 12:00',
  ];
  const amounts = ['1.000', '12.500', 'EUR100', '100 EUR', '$100', '100€', '10%', '10k', '100..200'];
  const phrases = [
    'paid except vip',
    'paid but not vip',
    'paid amount gt 100',
    'paid --yes',
    'paid # old',
    '/paid/',
    'paid%',
  ];
  for (const text of [
    ...dates.map((value) => `due<${value}`),
    ...amounts.flatMap((value) => [`amount>${value}`, `amount!=${value}`]),
    ...phrases.map((value) => `state!=${value}`),
    'due!=today',
    '100<amount',
    '$.state!=*',
    'state!=「paid」',
  ])
    assert.throws(() => variableFilter(text), /Cannot read .*Use /s, text);
  for (const text of [
    'rate>1.125',
    'rate>0.500',
    'price=1.500',
    'name>=M',
    'name<Nowak',
    'id>ORD-100',
    'due<"today"',
    'due<2026',
    'due<2026-03',
    'due<2026-W09',
    'due<2026-03-01T12:00:00.5+01:00',
    'at>09:30',
    'city!=New York',
    'state!=not started',
    'street!=10 Downing Street',
    'path!=/tmp/a',
    'plan=10k',
    '"100"<5',
  ])
    assert.doesNotThrow(() => variableFilter(text), text);
});

test('should understand or refuse any text, and find any text in quotes', () => {
  let state = SEED;
  const below = (bound) => (state = (state * 48271) % 2147483647) % bound;
  const pieces = [...'ab.=!<>~"\\*?{}[] 01-e\n😀', 'true', '>=', '!='];
  for (let round = 0; round < 5000; round++) {
    const text = Array.from({ length: below(9) }, () => pieces[below(pieces.length)]).join('');
    const said = `SEED=${SEED}: ${text}`;

    assert.deepEqual(
      variableFilter(`a=${JSON.stringify(text)}`).value.$in.map((one) => JSON.parse(one)),
      [text],
      said,
    );
    let filter;
    try {
      filter = readTerm(text)?.kind === 'variable' && variableFilter(text);
    } catch (error) {
      assert.match(error.message, /^Cannot read /, said);
    }
    if (!filter) continue;
    const [[operator, operand]] = Object.entries(filter.value);
    assert.ok(text.includes('"') || text.trim().startsWith(filter.name ?? filter.path), said);
    if (operator !== '$like' && operator !== '$exists')
      for (const json of [operand].flat()) assert.doesNotThrow(() => JSON.parse(json), said);
  }
});

test('should give the results that the command line is tested against', () => {
  if (process.env.UPDATE_CORPUS) writeFileSync(CORPUS, corpus());

  assert.deepEqual(
    corpus().split('\n'),
    readFileSync(CORPUS, 'utf8').split('\n'),
    'The grammar has changed. Run this test with UPDATE_CORPUS=1, and make VariableTermTest of the module cli pass.',
  );
});

test('should never read two conditions as one', () => {
  const below = randomOf(SEED);
  const any = (...some) => some[below(some.length)];
  const condition = () =>
    any('state', 'a.b') +
    any('=', '!=', ' > ', '<=') +
    any('paid', '5', '"a b"', 'New York', 'true', '2026-03-01', '[1]');
  for (let round = 0; round < 2000; round++) {
    const text = condition() + any(' and ', ' OR ', ',', ', ', ';', ' && ', '&', '||', ' ', '\n') + condition();

    assert.throws(() => variableFilter(text), /Cannot read .*Use /s, `SEED=${SEED}: ${text}`);
  }
});

test('should describe a filter with the types of its values', () => {
  const filter = {
    processDefinitionId: 'order',
    hasIncident: false,
    type: undefined,
    startDate: { $gte: '2026-01-01T00:00:00Z' },
    variables: ['state!=paid', 'amount>100', 'zip=8001'].map(variableFilter),
  };

  assert.deepEqual(describeFilter(filter), [
    'process is "order"',
    'has no incident',
    'start time is at or after 2026-01-01T00:00:00Z',
    'variable "state" exists and is not the text "paid"',
    'variable "amount" is greater than the number 100',
    'variable "zip" is the number 8001 or the text "8001"',
  ]);
});
