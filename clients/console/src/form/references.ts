// Finds the variables that a form's expressions and templates read.
//
// It searches their text. The analysis in form-js misses `this.name`, `parent.name` and several properties, and missing
// a masked variable is worse than finding one too many.
import type { Component } from './schema';

/** Where an expression stands. */
export interface Place {
  /** The number of dynamic lists around it. */
  lists: number;
  /** The number of a template's loops around it. Inside one, plain names are members of the item. */
  loops?: number;
}

export interface Reference {
  /** The members that follow the name. */
  members: string[];
  /** Whether the name is a member of a list's row, and not a variable. */
  isOfRow: boolean;
}

const LETTER = String.raw`\p{L}\p{N}_$`;
/** `get value(this, "name")` is `this.name`. */
const GET_VALUE = /get value\(\s*([\w.]+)\s*,\s*"([^"\\]*)"\s*\)/g;
const TAG = /\{\{(.*?)\}\}/gs;

/** Each use of a name in a FEEL expression. */
export function referencesTo(name: string, expression: string, { lists, loops = 0 }: Place): Reference[] {
  if (!expression.includes(name)) return [];
  const literal = name.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&');
  const scopes = String.raw`((?:_?(?:this|parent)_?\.)*)`;
  const use = String.raw`(?<![${LETTER}]|[^.]\.)${scopes}${literal}(?![${LETTER}]|\s*:)((?:\.[${LETTER}]+)*)`;
  const code = expression.replace(GET_VALUE, '$1.$2').replace(/"(?:\\.|[^"\\])*"/gs, '""');
  return [...code.matchAll(new RegExp(use, 'gu'))].flatMap(([, prefix = '', members = '']) => {
    const steps = prefix.split('.').slice(0, -1);
    const up = steps.filter((step) => step.includes('parent')).length - loops;
    if (up < 0) return [];
    return { members: members.split('.').slice(1), isOfRow: steps.length > loops && up < lists };
  });
}

/** The template with `text` in place of each value, condition and loop for which `isUnknown` holds. */
export function replaceUnknown(
  template: string,
  text: string,
  isUnknown: (expression: string, loops: number) => boolean,
): string {
  if (template.startsWith('=')) return isUnknown(template, 0) ? `=${JSON.stringify(text)}` : template;
  const blocks: string[] = [];
  let [result, from, skipsBelow] = ['', 0, Infinity];
  for (const { 0: tag, 1: content = '', index } of template.matchAll(TAG)) {
    const isSkipped = blocks.length > skipsBelow;
    const [, sign, block = '', expression = content] = /^\s*([#/])(if|loop)\b(.*)$/s.exec(content) ?? [];
    const loops = blocks.filter((one) => one === 'loop').length;
    const isReplaced = !isSkipped && sign !== '/' && isUnknown(expression, loops);
    if (!isSkipped) result += template.slice(from, index) + (isReplaced ? `{{${JSON.stringify(text)}}}` : tag);
    from = index + tag.length;
    if (sign === '#' && isReplaced) skipsBelow = blocks.length;
    if (sign === '#') blocks.push(block);
    if (sign === '/') blocks.pop();
    if (blocks.length <= skipsBelow) skipsBelow = Infinity;
  }
  return result + template.slice(from);
}

/** Whether a form has a field for a variable, or reads it anywhere. */
export function usesVariable(component: Component, name: string, isAtRoot = true): boolean {
  const { components = [], ...own } = component;
  const bound = own.key ?? own.path;
  if ((isAtRoot && bound?.split('.')[0] === name) || own.valuesKey === name) return true;
  const isRead = (expression: string) => referencesTo(name, expression, { lists: 0 }).length > 0;
  const reads = (value: unknown): boolean =>
    typeof value === 'string'
      ? replaceUnknown(value, '', isRead) !== value
      : typeof value === 'object' && value !== null && Object.values(value).some(reads);
  return reads(own) || components.some((one) => usesVariable(one, name, isAtRoot && !bound));
}
