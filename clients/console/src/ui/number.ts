// Numbers in the fields of dialogs. An input of the type number would drop separators, and read `1,5` as 15.
import { notation } from '../i18n/notation';
import { t } from '../i18n/strings';

/** The attributes of a text input that begins with this number. */
export const numberInput = (name: string, value: number | null | undefined) => ({
  name,
  inputMode: 'decimal' as const,
  autocomplete: 'off',
  defaultValue: notation.writeNumber(value ?? ''),
});

/** Reads a number in the browser's locale, or null from an empty text. Throws for anything else, and outside the range. */
export function parseNumber(label: string, text: string | undefined, min: number, max: number, isWhole = true) {
  if (!text?.trim()) return null;
  const value = Number(notation.readNumber(text) ?? NaN);
  if (value >= min && value <= max && (!isWhole || Number.isInteger(value))) return value;
  const [from, to] = [notation.writeNumber(min), notation.writeNumber(max)];
  throw new Error(
    isWhole
      ? t.common.invalidInteger(label, from, to, text)
      : t.common.invalidNumber(label, from, to, notation.writeNumber(min + 0.5), text),
  );
}
