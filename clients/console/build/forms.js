// A plugin of esbuild for the viewer of forms.
import { readFile } from 'node:fs/promises';

/** The text that form-js shows without asking its `translate` service. */
const LITERAL = 'children: "Browse"';

/** Lets `formJs` in `src/i18n` translate this text too. */
export const translatedForms = {
  name: 'translated-forms',
  setup({ onLoad }) {
    onLoad({ filter: /form-js-viewer.dist.index\.es\.js$/ }, async ({ path }) => {
      const contents = await readFile(path, 'utf8');
      if (!contents.includes(LITERAL)) throw new Error(`Expected ${LITERAL} in ${path}, but this version differs`);
      return { contents: contents.replace(LITERAL, "children: translate('Browse')") };
    });
  },
};
