// Generates the corpus that holds the console's filter parser and the command line's to the same results.
import { variableFilter } from '../../src/search/grammar.ts';
import { describeVariable } from '../../src/search/reading.ts';

export const CORPUS = new URL('../../../cli/src/test/resources/filter-corpus.jsonl', import.meta.url);

const words = (text) => text.split('¦');
const NAMES = words(
  'a.b¦a..b¦a\\.b¦first name¦not a¦a is¦"a or b"¦"a" ¦""¦"a¦\'a¦(a¦a[0]¦größe¦ a ¦¦a,b¦or¦a\u200b¦100¦$.a',
);
const OPERATORS = words('=¦!=¦>¦>=¦<¦<=¦==¦<>¦=>¦=<¦===¦!==¦~¦≠¦ = ¦= =¦! =¦');
const VALUES = words(
  "paid¦New York¦O'Brien¦AT&T¦OR¦5¦-1.5e3¦007¦+5¦.5¦5.¦1,000¦1'000¦1\u00a0000¦1_000¦2,5¦1.000.000¦10k¦1e9999999999¦" +
    'true¦True¦null¦*¦8?*¦"a, b"¦"a*"*¦*"a"¦""¦"\\q"¦"a¦\'a\'¦“a”¦‘a’¦[1, "a b"]¦{"b": 1.0}¦[1,]¦[01]¦{"b":1,"b":2}¦2026-03-01¦' +
    '09:30¦x?b=c¦YQ==¦https://x/?a=1&b=2¦(a)¦a (b)¦a)¦$A¦%A%¦\\a¦é😀¦a\nb¦¦a and b¦a, b¦a&b=1¦' +
    'Today¦now()¦Nowak¦last week¦May 1¦P7D¦f(x)¦2026-3-1¦2026-13¦2026-W09¦2026-03-01 12:00¦2026-03-01T12:00Z¦1.500¦1.125¦' +
    'EUR 5¦5€¦$5¦5%¦1..5¦a except b¦a --yes¦a # b¦^a¦/a/¦/a/b¦a%¦「a」',
);
const JOINTS = words(' and ¦ OR ¦\u00a0and\u00a0¦,¦;¦ && ¦&¦|¦ ¦+¦"¦\'¦*¦\\¦\t¦\n¦\u2028¦=¦>¦.¦(¦)¦');

/** Gives whole numbers below a bound. */
export function randomOf(seed) {
  let state = (seed % 2147483646) + 1;
  return (bound) => (state = (state * 48271) % 2147483647) % bound;
}

/** Each value with each kind of operator, each name and operator, and then random combinations. */
function terms() {
  const below = randomOf(1);
  const any = (some) => some[below(some.length)];
  const drawn = () => (below(4) ? 'a' : any(NAMES)) + OPERATORS[below(below(5) ? 7 : OPERATORS.length)] + any(VALUES);
  return new Set([
    ...VALUES.flatMap((value) => ['=', '!=', '>'].map((operator) => `a${operator}${value}`)),
    ...NAMES.map((name) => `${name}!=1`),
    ...OPERATORS.map((operator) => `a${operator}1`),
    ...JOINTS.flatMap((joint) => [`a!=x${joint}b>1`, `a!=x${joint}b=1`, `a=x${joint}b=1`, `a!=x${joint}y`]),
    ...Array.from({ length: 600 }, () => drawn() + (below(4) ? any(JOINTS) + (below(4) ? any(VALUES) : drawn()) : '')),
  ]);
}

function resultOf(term) {
  try {
    const filter = variableFilter(term);
    return { term, filter, reading: describeVariable(filter) };
  } catch (error) {
    // The corpus has the command line's word for an entry.
    return { term, error: error.message.replace('Use one entry per', 'Use one --where per') };
  }
}

export const corpus = () => [...terms()].map((term) => `${JSON.stringify(resultOf(term))}\n`).join('');
