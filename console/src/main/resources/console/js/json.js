// JSON whose numbers keep all their digits: ids and amounts in variables may have more than a number of JavaScript holds.

/** Like `JSON.parse`, for what goes back to the server: `JSON.stringify` writes long numbers as they were. @param {string} text @returns {any} */
export const parse = (text) => JSON.parse(text, keepDigits);

/** Browsers that do not tell the source round, as they always do. @param {string} _ @param {unknown} value @param {{source?: string}} [context] */
function keepDigits(_, value, context) {
  const source = context?.source ?? '';
  const isCut = typeof value === 'number' && source.length > 15 && String(value) !== source;
  return isCut ? /** @type {any} */ (JSON).rawJSON(source) : value;
}
