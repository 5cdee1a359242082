// Keeps a value from changing the direction of the text around it. U+202E in a name would reverse the amount after it.

/** Embeddings, overrides and isolates, whose effect lasts beyond themselves. */
const CONTROLS = /[\u202a-\u202e\u2066-\u2069]/g;
const RIGHT_TO_LEFT = /[\u0590-\u08ff\u200f\ufb1d-\ufdff\ufe70-\ufefc]/;

export const withoutOverrides = (text: string) => text.replace(CONTROLS, '');

/** For a value between other text. A Hebrew or Arabic name would otherwise change places with a number after it. */
export function isolated(value: string) {
  const text = withoutOverrides(value);
  return RIGHT_TO_LEFT.test(text) ? `\u2068${text}\u2069` : text;
}
