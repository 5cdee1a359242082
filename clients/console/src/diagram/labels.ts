// Keeps labels from breaking where their author's did not. A file has the exact width that each label had in Arial, and
// bpmn-js breaks a word that is a fraction of a pixel wider, or that another font makes wider.

const FONT = 'Arial, sans-serif';
const ALPHABET = 'abcdefghijklmnopqrstuvwxyz';
/** At a font size of 100 px. */
const ARIAL_ALPHABET_PX = 1272.6;
/** The height of a line in the bounds that modelers write. */
const LINE_PX = 13.5;
/** The width of a label without bounds. */
const USUAL_PX = 90;
const MOST_GROWTH = 1.4;

/** The configuration of the text renderer. If Arial is missing, a wider font is made small enough to take its space. */
export function textStyles() {
  const context = document.createElement('canvas').getContext('2d');
  if (context) context.font = `100px ${FONT}`;
  const ratio = ARIAL_ALPHABET_PX / (context?.measureText(ALPHABET).width || ARIAL_ALPHABET_PX);
  const scale = ratio < 0.99 ? ratio : 1;
  // The library multiplies the line height by the whole part of the size.
  const style = (px: number) => ({
    fontFamily: FONT,
    fontSize: px * scale,
    lineHeight: (1.2 * px) / Math.floor(px * scale),
  });
  return { defaultStyle: style(12), externalStyle: style(11) };
}

interface Bounds {
  x: number;
  width: number;
  height: number;
}

interface Labeled {
  bpmnElement?: { name?: string };
  label?: { bounds?: Bounds };
}

export interface LabeledDefinitions {
  diagrams?: { plane?: { planeElement?: Labeled[] } }[];
}

export interface TextRenderer {
  createText(text: string, options: object): SVGElement;
  getExternalStyle(): object;
}

/** Widens the parsed bounds of each label around its middle, until it has whole words and no additional line. */
export function widenLabels({ diagrams = [] }: LabeledDefinitions, renderer: TextRenderer) {
  const wordsOf = (lines: string[]) =>
    lines
      .join(' ')
      .split(/[\s\u00AD-]+/)
      .filter(Boolean).length;
  for (const { bpmnElement, label } of diagrams.flatMap(({ plane }) => plane?.planeElement ?? [])) {
    const [text, bounds] = [bpmnElement?.name, label?.bounds];
    if (!text || !bounds || !(bounds.width > 0)) continue;
    const mostLines = Math.max(text.split('\n').length, Math.round(bounds.height / LINE_PX));
    let whole: number | undefined;
    let fitting: number | undefined;
    const widest = Math.max(USUAL_PX, bounds.width * MOST_GROWTH);
    const step = Math.max(2, Math.round(widest / 40));
    for (let width = Math.ceil(bounds.width); width <= widest && !fitting; width += step) {
      const drawn = renderer.createText(text, {
        box: { width, height: bounds.height },
        style: renderer.getExternalStyle(),
      });
      const lines = [...drawn.children].map((line) => line.textContent);
      if (wordsOf(lines) > wordsOf([text])) continue;
      whole ??= width;
      if (lines.length <= mostLines) fitting = width;
    }
    const width = fitting ?? whole ?? bounds.width;
    bounds.x -= (width - bounds.width) / 2;
    bounds.width = width;
  }
}
