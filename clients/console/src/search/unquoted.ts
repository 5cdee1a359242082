// Finds unquoted values in a comparison that were probably not meant as literal text.
// A misread value matches nothing with `=`, but everything with `!=` and an arbitrary part with `<` or `>`.
// So the rules are stricter for those operators.
import type { Strings } from '../i18n/en';

/** What a user should have typed, in English. */
export type Expected = keyof Strings['comparison']['expected'];

const ORDER = ['>', '>=', '<', '<='];
const UNEQUAL = ['!='];
const WIDE = [...UNEQUAL, ...ORDER];
const ANY = ['=', ...WIDE];
const ONE_CONDITION = 'one entry per condition, with one value each';
const DATE = 'a date or a time as it is stored, such as 2026-03-01 or 2026-03-01T12:00';

const RULES: [operators: string[], suspect: RegExp, expected: Expected][] = [
  [ANY, /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/iu, 'a value without line breaks or invisible characters'],
  [
    ANY,
    /^[-+]?[1-9]\d{0,2}([,'’_\p{Z}]\d{3})+(\.\d+)?$|^[-+]?[\d.]+,\d+$/iu,
    'a number without separators and with a decimal point, such as 1000 or 2.5',
  ],
  [
    ANY,
    /["“”„«»＂「」]|(^|\p{Z})['`´‘’‚‹›]|['`´‘’‚‹›]$/iu,
    'straight double quotes around the whole value, or no quotes',
  ],
  [ANY, /^[=!~]/iu, 'one of the operators = != > >= < <='],
  [ANY, /[\p{Z})](and|or|xor)([\p{Z}(]|$)|^(and|or)\p{Z}|[,;|，；<>≠≤≥]|!=|&&|&\p{Z}|\p{Z}&/iu, ONE_CONDITION],
  [ANY, /^(?![a-z][a-z\d+.-]*:\/\/\P{Z}*$)(?=.*=[^=]).*[\p{Z}&+]/iu, ONE_CONDITION],
  [WIDE, /^(?![a-z][a-z\d+.-]*:\/\/).*=[^=]/iu, ONE_CONDITION],
  [ANY, /^\([^()]*\)$|^[^(]*\)|\([^)]*$/iu, 'a value without enclosing or unbalanced parentheses'],
  [WIDE, /^\$[{(a-z_]|^%\w+%$|^\\/iu, 'a value, not a placeholder or an escape that the shell has left as it is'],
  [UNEQUAL, /^(true|false|null)$/iu, 'true, false or null in lower case'],
  [UNEQUAL, /^([+−]\d+(\.\d+)?|-?\.\d+|-?\d+\.|[1-9]\d{0,2}(\.\d{3}){2})$/iu, 'a number such as 1000, -5 or 0.5'],
  [ORDER, /^(?!\p{L}|\d{4}-[\dWQ]|\d\d:\d\d)/iu, 'a number such as 1000 or 2.5, a date such as 2026-03-01, or a word'],
  [WIDE, /\p{Z}(but|except|without|nor|und|oder|eq|ne|gt|ge|lt|le)\p{Z}|\p{Z}(--[a-z]|#\p{Z})/iu, ONE_CONDITION],
  [WIDE, /^\^|^\/[^/]+\/i?$|\p{L}%$/iu, 'a value, not a pattern'],
  [
    WIDE,
    /^([$€£¥]|eur|usd|chf|gbp)\p{Z}?-?\d[\d.]*$|^-?\d[\d.]*\p{Z}?(([$€£¥]|eur|usd|chf|gbp)|[%k])$|^-?\d[\d.]*\.\.-?\d[\d.]*$/iu,
    'one number without a unit, such as 1000 or 2.5',
  ],
  [WIDE, /^(now|today|yesterday|tomorrow)($|[-+(\p{Z}])/iu, DATE],
  [
    ORDER,
    /^(last|next|this)\p{Z}|^(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*\.?\p{Z}\d|^pt?\d+[ymwdhs]|\(/iu,
    DATE,
  ],
  [ORDER, /^(?=\d{4}-)(?!\d{4}-(Q[1-4]|W\d\d(-\d)?|(0[1-9]|1[0-2])(-(0[1-9]|[12]\d|3[01])(T\d\d\P{Z}*)?)?)$)/iu, DATE],
];

/** What was expected instead of a value that is no JSON; undefined if it is plainly a text. */
export const objection = (operator: string, value: string) =>
  RULES.find(([operators, suspect]) => operators.includes(operator) && suspect.test(value))?.[2];
