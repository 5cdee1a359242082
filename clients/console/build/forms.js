// Plugins of esbuild for the viewer and the editor of forms.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';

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

/** The editor renders the viewer's fields, and their hooks work only if both use one copy of Preact. */
export const formPreact = {
  name: 'form-preact',
  setup({ onResolve, resolve }) {
    onResolve({ filter: /^preact($|\/)/ }, ({ path, importer, kind }) => {
      const [, scope] = /^(.*@bpmn-io).form-js-editor.dist/.exec(importer) ?? [];
      return scope && resolve(path, { resolveDir: join(scope, 'form-js-viewer'), kind });
    });
  },
};
