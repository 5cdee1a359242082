// Durations as users type them. The grammar is that of the command line's `TimeSpans`.

/** Milliseconds by unit, largest first. */
const UNITS = { d: 86_400_000, h: 3_600_000, m: 60_000, s: 1000, ms: 1 };

export const DURATION_HINT = 'A duration such as 30s, 15m, 12h or 7d';

/** In milliseconds. Throws an error that names the field's `label` if the text is not a duration. */
export function parseDuration(label: string, text: string) {
  const match = /^([1-9]\d{0,8})(ms|s|m|h|d)$/.exec(text.trim());
  if (!match) throw new Error(`“${label}” cannot be “${text}”. Enter a duration such as 30s, 15m, 12h or 7d.`);
  return Number(match[1]) * UNITS[match[2] as keyof typeof UNITS];
}

/** The shortest text that `parseDuration` reads as these milliseconds. */
export function durationText(ms: number) {
  const [unit, size] = Object.entries(UNITS).find(([, each]) => ms % each === 0) ?? ['ms', 1];
  return `${ms / size}${unit}`;
}

/** In ISO 8601, as the API takes it. A text that is already in that form is left for the server to check. */
export function isoDuration(label: string, text: string) {
  if (text.trim().startsWith('P')) return text.trim();
  const ms = parseDuration(label, text);
  if (ms % UNITS.h === 0) return `PT${ms / UNITS.h}H`;
  return ms % UNITS.m === 0 ? `PT${ms / UNITS.m}M` : `PT${ms / UNITS.s}S`;
}
