// A plugin of esbuild for the viewer of forms.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';

/** The texts that form-js shows without asking its `translate` service, each with the code that does ask. */
const LITERALS = [
  ['children: "Browse"', "children: translate('Browse')"],
  ["placeholder: 'Search'", "placeholder: useService('translate')('Search')"],
  ["valueLabel || 'Select'", "((translate) => valueLabel || translate('Select'))(useService('translate'))"],
];

/** Lets `formJs` in `src/i18n` translate these texts too. The editor has its own copy of the library. */
export const translatedForms = {
  name: 'translated-forms',
  setup({ initialOptions: { absWorkingDir }, onLoad }) {
    const viewer = join(absWorkingDir, 'node_modules/@bpmn-io/form-js-viewer/dist/index.es.js');
    onLoad({ filter: /form-js-viewer.dist.index\.es\.js$/ }, async ({ path }) => {
      if (path !== viewer) return undefined;
      let contents = await readFile(path, 'utf8');
      for (const [literal, translated] of LITERALS) {
        if (!contents.includes(literal)) throw new Error(`Expected ${literal} in ${path}, but this version differs`);
        contents = contents.replace(literal, translated);
      }
      return { contents };
    });
  },
};
