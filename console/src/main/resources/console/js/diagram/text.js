// Labels are wrapped here, since SVG does not wrap text. Widths are estimated, so that drawing needs no layout by the browser.

const NARROW = new Set("iIjl.,:;|!'`()[]{} ftr-");
const WIDE = new Set('mwMW@%');

/** Pixels that a text takes at this size. @param {string} text @param {number} size of the font in pixels */
export function widthOf(text, size) {
  let width = 0;
  for (const char of text) {
    const code = char.codePointAt(0) ?? 0;
    width += code > 0x2e7f ? 1 : NARROW.has(char) ? 0.33 : WIDE.has(char) ? 0.87 : code > 64 && code < 91 ? 0.68 : 0.55;
  }
  return width * size;
}

/** Lines that fit; words that are too long are cut, and what is beyond the last line ends with an ellipsis. @param {string} text @param {number} width @param {number} most lines @param {number} size */
export function wrap(text, width, most, size) {
  /** @type {string[]} */
  const lines = [];
  for (const paragraph of text.split(/\r?\n/)) {
    let line = '';
    for (const word of paragraph.split(/\s+/).filter(Boolean).flatMap((one) => pieces(one, width, size))) {
      const longer = line ? `${line} ${word}` : word;
      if (line && widthOf(longer, size) > width) {
        lines.push(line);
        line = word;
      } else line = longer;
    }
    if (line) lines.push(line);
  }
  if (lines.length <= most) return lines;
  const last = lines[most - 1] ?? '';
  return [...lines.slice(0, most - 1), `${last.slice(0, Math.max(1, last.length - 1))}…`];
}

/** @param {string} word @param {number} width @param {number} size @returns {string[]} */
function pieces(word, width, size) {
  if (widthOf(word, size) <= width) return [word];
  const letters = [...word];
  let fits = 1;
  while (fits < letters.length && widthOf(letters.slice(0, fits + 1).join(''), size) <= width) fits++;
  return [letters.slice(0, fits).join(''), ...pieces(letters.slice(fits).join(''), width, size)].filter(Boolean);
}
