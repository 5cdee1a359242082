// The FEEL of a form. A variable, or its comparison with a value, is read here; the server evaluates all else.
import { call } from '../api.js';
import { parse } from '../json.js';
import { read, same } from './schema.js';

const LITERAL = String.raw`null|true|false|-?(?:0|[1-9]\d*)(?:\.\d+)?|"[^"\\\n]*"`;
const SIMPLE = new RegExp(String.raw`^=\s*(?:(${LITERAL})|([A-Za-z_]\w*(?:\.\w+)*)(?:\s*(!=|=)\s*(${LITERAL}))?)\s*$`);

export class Expressions {
  /** Why some have no value, by expression. @type {Map<string, string>} */
  failures = new Map();
  /** By request. @type {Map<string, unknown>} */
  #results = new Map();
  /** @type {Map<string, Promise<void>>} */
  #asked = new Map();
  /** By place and expression: it stands in while the server is asked, so that nothing flickers. @type {Map<string, unknown>} */
  #last = new Map();
  #tenantId;
  #onresult;

  /** @param {string | undefined} tenantId @param {() => void} onresult */
  constructor(tenantId, onresult) {
    this.#tenantId = tenantId;
    this.#onresult = onresult;
  }

  /** What is no expression is its own value. @param {unknown} expression @param {Record<string, unknown>} data @param {string} place in the form @returns {unknown} */
  value(expression, data, place) {
    if (typeof expression !== 'string' || !expression.startsWith('=')) return expression;
    const [, literal, path = '', operator, other = ''] = SIMPLE.exec(expression) ?? [];
    if (literal) return parse(literal);
    const found = path ? read(data, path) : undefined;
    // A path that leads nowhere may still mean something in FEEL: a field of each item of a list, a part of a date.
    if (found !== undefined || (path && !path.includes('.'))) return operator ? (operator === '=') === same(found ?? null, parse(other)) : (found ?? null);

    const body = { expression, variables: Object.fromEntries(Object.entries(data).filter(([name]) => expression.includes(name))), tenantId: this.#tenantId };
    const request = JSON.stringify(body);
    if (this.#results.has(request)) this.#last.set(place + expression, this.#results.get(request));
    else if (!this.#asked.has(request)) this.#asked.set(request, this.#ask(request, body));
    return this.#last.get(place + expression) ?? null;
  }

  /** Waits for what the server has been asked. @returns {Promise<boolean>} whether there was anything */
  async wait() {
    return (await Promise.all(this.#asked.values())).length > 0;
  }

  /** @param {string} request @param {{expression: string}} body */
  async #ask(request, body) {
    try {
      this.#results.set(request, parse(await call('POST', 'expression/evaluation', { body, unparsed: true })).result);
      this.failures.delete(body.expression);
    } catch (error) {
      this.#results.set(request, null);
      this.failures.set(body.expression, /** @type {Error} */ (error).message);
    }
    this.#asked.delete(request);
    this.#onresult();
  }
}
