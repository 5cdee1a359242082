import assert from 'node:assert/strict';
import { test } from 'node:test';
import { faultOf, isUnread, stepped, textsOf, valueOf } from '../../src/form/entries.ts';
import { Notation, notation, readTime, writeTime } from '../../src/i18n/notation.ts';
import { SEED } from '../support/seed.js';

const LOCALES = ['en-US', 'en-GB', 'de-DE', 'fr-FR', 'de-CH', 'en-IN', 'es-ES', 'sv-SE', 'nl-NL', 'hu-HU', 'ja-JP'];
process.env.TZ = 'Europe/Berlin';

/** Runs a property 1,000 times for each locale. `below(n)` gives a random whole number from 0 to n - 1. */
function forAll(property) {
  let state = SEED;
  const below = (limit) => Math.floor(((state = (Math.imul(state, 1664525) + 1013904223) >>> 0) / 2 ** 32) * limit);
  const draw = (length, alphabet) => Array.from({ length }, () => alphabet[below(alphabet.length)]).join('');
  for (const locale of LOCALES) {
    const local = new Notation([locale]);
    const numbers = new Intl.NumberFormat(locale, { maximumFractionDigits: 20 });
    const dates = new Intl.DateTimeFormat(locale, { timeZone: 'UTC' });
    for (let run = 0; run < 1000; run++)
      property({ local, numbers, dates, below, draw, about: (text) => `“${text}” in ${locale}, SEED=${SEED}` });
  }
}

test('should read each number as Intl writes it, and write it so', () => {
  forAll(({ local, numbers, below, draw, about }) => {
    const fraction = below(2) ? `.${draw(below(6), '0123456789')}${draw(1, '123456789')}` : '';
    const decimal = `${draw(below(2), '-')}${draw(1, '123456789')}${draw(below(22), '0123456789')}${fraction}`;
    const text = numbers.format(decimal);
    assert.equal(local.readNumber(text), decimal, about(text));
    assert.equal(local.writeNumber(decimal), text.replace('−', '-'), about(text));
    assert.equal(local.readNumber(local.writeNumber(decimal, false)), decimal, about(text));
  });
});

test('should refuse any text, or else keep its digits and its decimal separator', () => {
  let accepted = 0;
  forAll(({ local, numbers, below, draw, about }) => {
    const text = draw(1 + below(9), "0123456789012345..,,' -e_");
    const decimal = local.readNumber(text);
    if (decimal === null) return;
    accepted++;
    const [whole, fraction = ''] = text.trim().split(numbers.format(0.5)[1]);
    assert.equal(
      decimal,
      (whole.replace(/[^-\d]/g, '') || '0').replace(/^-$/, '-0') + (fraction && `.${fraction}`),
      about(text),
    );
    assert.match(decimal, /^-?\d+(\.\d+)?$/, about(text));
    // A separator of groups is never one that another locale would use for one or two decimals.
    assert.match(whole, /^-?\d*$|^-?[1-9][^e_]*\D\d{3}$/, about(text));
  });
  assert.ok(accepted > 1000);
});

test('should read each day as Intl writes it, and no day that does not exist', () => {
  forAll(({ local, dates, below, about }) => {
    const [year, month, ofMonth] = [1000 + below(9000), below(14), below(33)];
    const day = [year, month, ofMonth].map((one) => String(one).padStart(2, '0')).join('-');
    const date = new Date(Date.UTC(year, month - 1, ofMonth));
    const exists = date.getUTCMonth() === month - 1 && date.getUTCDate() === ofMonth;
    for (const text of [day, local.writeDay(day), ...(exists ? [dates.format(date)] : [])])
      assert.equal(local.readDay(text), exists ? day : null, about(text));
    assert.equal(local.readDay(local.writeDay(day.slice(2))), null, about(day.slice(2)));
  });
});

test('should read each time that it writes, and no ambiguous or impossible one', () => {
  for (let minutes = 0; minutes < 1440; minutes++)
    for (const has12Hours of [true, false]) assert.equal(readTime(writeTime(minutes, has12Hours), has12Hours), minutes);
  for (const text of ['9:30', '12:00', '24:00', '9', '13:00 PM', '0:30 am', '14:60', '14:5', '14:30:15', '14:30 UTC'])
    assert.equal(readTime(text, true), null, text);
  assert.deepEqual(
    ['9:30', '9h30', '9 p.m.'].map((text) => readTime(text, false)),
    [570, 570, 1260],
  );
});

test('should hold a number only if it has all typed digits', () => {
  const value = (decimal, more) => valueOf({ type: 'number', ...more }, [notation.writeNumber(decimal), '']);
  assert.deepEqual(
    ['1250.50', '100', '-0.0', '0.0000001', '007'].map((one) => value(one)),
    [1250.5, 100, 0, 1e-7, 7],
  );
  assert.equal(value('18446744073709551615'), '18446744073709551615');
  assert.equal(value('1234567890123456.78', { serializeToString: true }), '1234567890123456.78');
  assert.match(faultOf({ type: 'number' }, value('1234567890123456.78')), /at most 15 digits/);
});

test('should step to the next multiple without rounding errors', () => {
  const step = (decimal, direction, field) =>
    notation.readNumber(stepped(field, [notation.writeNumber(decimal), ''], direction)[0]);
  assert.equal(step('0.2', 1, { increment: '0.1' }), '0.3');
  assert.equal(step('-7', 1, { increment: '5' }), '-5');
  assert.equal(step('99', 1, {}), '100');
  assert.equal(step('', -1, { decimalDigits: 2 }), '-0.01');
  assert.equal(step('9007199254740993', -1, {}), '9007199254740992');
  assert.deepEqual(stepped({}, ['1x', ''], 1), ['1x', '']);
});

test('should write a date and time in the format of its field, unless the clocks skip it', () => {
  const field = (timeSerializingFormat) => ({
    type: 'datetime',
    subtype: 'datetime',
    use24h: true,
    timeSerializingFormat,
  });
  const texts = [notation.writeDay('2027-07-01'), '00:30'];
  const written = {
    no_timezone: '2027-07-01T00:30',
    utc_offset: '2027-07-01T00:30+02:00',
    utc_normalized: '2027-06-30T22:30Z',
  };
  for (const [format, value] of Object.entries(written)) {
    assert.equal(valueOf(field(format), texts), value);
    assert.deepEqual(textsOf(field(format), value), texts);
  }
  assert.match(faultOf(field('utc_offset'), valueOf(field('utc_offset'), ['2027-03-28', '02:30'])), /does not exist/);
  assert.ok(isUnread(valueOf(field('utc_offset'), ['2027-03-28', ''])));
});
