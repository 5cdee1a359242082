// JSON whose numbers keep all their digits: ids and amounts in variables may have more than a number of JavaScript holds.

const exact = JSON as unknown as { rawJSON(text: string): unknown; isRawJSON?(value: unknown): boolean };

/** Like `JSON.parse`, for what goes back to the server: `JSON.stringify` writes long numbers as they were. */
export const parse = <T = unknown>(text: string): T => JSON.parse(text, keepDigits);

/** Whether `parse` has kept this number as its digits. */
export const isLongNumber = (value: unknown): value is { rawJSON: string } => exact.isRawJSON?.(value) ?? false;

/** Keeps the digits of long numbers. Browsers that do not provide the source text round them as usual. */
function keepDigits(_: string, value: unknown, context?: { source?: string }) {
  const source = context?.source ?? '';
  const isCut = typeof value === 'number' && source.length > 15 && String(value) !== source;
  return isCut ? exact.rawJSON(source) : value;
}
