// Values of variables as people type them.
import { isLongNumber, parse } from '../api/json';
import { t } from '../i18n/strings';
import { jsonFault } from './json-fault';

/** A text that should be JSON and is not. `offset` counts from 0. */
export class BrokenJson extends Error {
  constructor(
    message: string,
    readonly offset: number,
  ) {
    super(message);
  }
}

function strictly(text: string, advice: string): unknown {
  const fault = jsonFault(text);
  if (!fault) return parse(text);
  throw new BrokenJson(`${t.variables.brokenJson(fault)} ${advice}`.trim(), fault.offset);
}

/** JSON, or else the text itself. What begins with `{`, `[` or `"` has to be JSON: throws `BrokenJson` if it is not. */
export function parseValue(text: string): unknown {
  if (/^\s*[[{]/.test(text)) return strictly(text, t.variables.fixJson);
  if (/^\s*"/.test(text)) return strictly(text, t.variables.fixString);
  return jsonFault(text) ? text : parse(text);
}

/** A JSON object; nothing but blanks is an empty one. Throws `BrokenJson`. */
export function parseVariables(text: string): Record<string, unknown> {
  if (!text.trim()) return {};
  if (/^\s*\{/.test(text)) return strictly(text, '') as Record<string, unknown>;
  throw new BrokenJson('Enter a JSON object such as {"amount": 20}.', 0);
}

export type ValueType = 'null' | 'a boolean' | 'a number' | 'a string' | 'a list' | 'an object';

export function typeOf(value: unknown): ValueType {
  if (value === null || value === undefined) return 'null';
  if (typeof value === 'number' || isLongNumber(value)) return 'a number';
  if (typeof value === 'object') return Array.isArray(value) ? 'a list' : 'an object';
  return typeof value === 'boolean' ? 'a boolean' : 'a string';
}

/** A value that is being edited. */
export interface Draft {
  text: string;
  /** The type that it had; none for a new variable. */
  former?: ValueType;
  /** The other type that the user has agreed to. */
  agreed?: ValueType;
}

export const draftOf = (value: unknown): Draft => ({ text: JSON.stringify(value, null, 2), former: typeOf(value) });

/** `becomes` is the new type, if it is another than before. Null has no type that could be lost. */
export type Verdict = { value?: unknown; fault?: string; offset?: number; becomes?: ValueType };

/** The value of a draft, or why it cannot be saved. */
export function judge({ text, former, agreed }: Draft): Verdict {
  let value: unknown;
  try {
    value = parseValue(text);
  } catch (error) {
    if (error instanceof BrokenJson) return { fault: error.message, offset: error.offset };
    throw error;
  }
  const becomes = typeOf(value);
  if (!former || former === 'null' || becomes === former) return { value };
  if (becomes === agreed) return { value, becomes };
  return { becomes, fault: t.variables.otherType(t.variables.types[former], t.variables.types[becomes]) };
}
