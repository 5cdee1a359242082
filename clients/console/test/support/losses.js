// Lists what a saved file lacks of the original. Additions are not listed.
import assert from 'node:assert/strict';

/**
 * Run it in a page, with `page.evaluate(lostInXml, [before, after])`: the browser's parser shares nothing with that of the
 * modelers. Siblings with the same name must keep their order.
 */
export function lostInXml(texts) {
  const [before, after] = texts.map((text) => new DOMParser().parseFromString(text, 'text/xml'));
  const nameOf = (node) => (node.localName ? `{${node.namespaceURI}}${node.localName}` : node.nodeName);
  const partsOf = (node) => [...node.childNodes].filter((one) => !(one instanceof Text));
  const textOf = (node) =>
    node.nodeValue ??
    [...node.childNodes].map((one) => (one instanceof Text && one.data.trim() ? one.data : '')).join('');
  const lost = [];
  (function compare(original, saved, path) {
    if (textOf(original) !== textOf(saved)) lost.push(`${path}: ${textOf(original)} became ${textOf(saved)}`);
    for (const { namespaceURI, localName, name, value } of original.attributes ?? []) {
      const now = saved.getAttributeNS(namespaceURI, localName);
      if (now !== value) lost.push(`${path}/@${name}: ${value} became ${now}`);
    }
    const candidates = Map.groupBy(partsOf(saved), nameOf);
    for (const part of partsOf(original)) {
      const match = candidates.get(nameOf(part))?.shift();
      const place = `${path}/${part.localName ?? part.nodeName}`;
      if (match) compare(part, match, place);
      else lost.push(`${place} is missing`);
    }
  })(before, after, '');
  return lost;
}

/** Numbers are compared by their digits. */
export function lostInJson(before, after) {
  const read = (text) =>
    JSON.parse(
      text.trim().replace(/"(?:[^"\\]|\\.)*"|(-?\d[\d.e+-]{9,})/g, (all, long) => (long ? `"#${long}"` : all)),
    );
  const compare = (original, saved, path) =>
    original && saved && typeof original === 'object'
      ? Object.keys(original).flatMap((name) => compare(original[name], saved[name], `${path}/${name}`))
      : original === saved
        ? []
        : [`${path}: ${JSON.stringify(original)} became ${JSON.stringify(saved)}`];
  return compare(read(before), read(after), '');
}

/** The number of lines that `diff` shows: the removed and the added ones, so one changed line counts as two. */
export function changedLines(before, after) {
  const [old, now] = [before, after].map((text) => text.split('\n'));
  let common = new Uint32Array(now.length + 1);
  for (const line of old) {
    const next = new Uint32Array(now.length + 1);
    now.forEach((one, at) => (next[at + 1] = one === line ? common[at] + 1 : Math.max(next[at], common[at + 1])));
    common = next;
  }
  return old.length + now.length - 2 * common[now.length];
}

/** Reports the sizes of the diffs by file name, and expects a median of at most two lines. */
export function expectSmallDiffs(context, sizes) {
  const sorted = [...sizes.values()].sort((a, b) => a - b);
  if (!sorted.length) return;
  const median = sorted[sorted.length >> 1];
  for (const [name, size] of sizes) if (size > 2) context.diagnostic(`${name}: ${size} lines`);
  context.diagnostic(
    `The diffs of ${sorted.length} files have a median of ${median} lines, and at most ${sorted.at(-1)}`,
  );
  assert.ok(median <= 2, `The median diff has ${median} lines`);
}
