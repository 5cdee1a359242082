// Plugins of esbuild for the editors, whose styles must neither load with other pages nor break the security policy.
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { build } from 'esbuild';

/**
 * Turns each CSS file below `src/editor`, `src/pages/editor` and `src/difference`, with its `@import`s and fonts, into a
 * module that exports a constructed style sheet. A plain import also applies the sheet. `outputs` receives what went into
 * the sheets.
 */
export const editorSheets = (outputs) => ({
  name: 'editor-sheets',
  setup({ initialOptions: { absWorkingDir, minify, preserveSymlinks }, onLoad }) {
    const folders = ['src/editor/', 'src/pages/editor/', 'src/difference/'].map((folder) =>
      join(absWorkingDir, folder),
    );
    onLoad({ filter: /\.css$/ }, async ({ path, with: attributes }) => {
      if (!folders.some((folder) => path.startsWith(folder))) return undefined;
      const { metafile, outputFiles } = await build({
        absWorkingDir,
        minify,
        preserveSymlinks,
        entryPoints: [path],
        bundle: true,
        legalComments: 'none',
        // The icon fonts come in five formats, of which browsers need one.
        loader: { '.woff2': 'dataurl', '.woff': 'empty', '.ttf': 'empty', '.eot': 'empty', '.svg': 'empty' },
        metafile: true,
        write: false,
      });
      outputs.push(...Object.values(metafile.outputs));
      const contents = `
        const sheet = new CSSStyleSheet();
        sheet.replaceSync(${JSON.stringify(outputFiles[0].text)});
        ${attributes.type === 'css' ? 'export default sheet;' : 'document.adoptedStyleSheets.push(sheet);'}`;
      return { contents, loader: 'js' };
    });
  },
});

/** Rewrites the places where a library adds styles in a way that the content security policy blocks. */
export const withoutInlineStyles = {
  name: 'without-inline-styles',
  setup({ onLoad }) {
    const rewrite = (filter, ...changes) =>
      onLoad({ filter }, async ({ path }) => ({
        contents: changes.reduce(
          (source, [pattern, replacement]) => {
            const changed = source.replace(pattern, replacement);
            if (changed === source) throw new Error(`Expected ${pattern} in ${path}, but this version differs`);
            return changed;
          },
          await readFile(path, 'utf8'),
        ),
      }));
    // CodeMirror uses a constructed sheet only in a shadow root, and otherwise a <style>.
    rewrite(/style-mod\.js$/, ['!root.head && root.adoptedStyleSheets', 'root.adoptedStyleSheets']);
    // Chromium gives typed text the colour of the text that it replaces, so CodeMirror must replace a selection itself.
    rewrite(
      /@codemirror.view.dist.index\.js$/,
      [
        'handlers.beforeinput = (view, event) => {',
        `$&
        if (event.inputType == 'insertText' && event.data && event.cancelable && !view.compositionStarted) {
          view.observer.flush();
          const { from, to } = view.state.selection.main;
          if (from < to && !view.state.readOnly)
            return applyDOMChangeInner(view, { from, to, insert: view.state.toText(event.data) }, null);
        }`,
      ],
      // When a composition starts, it does so only for a selection of several lines.
      ['!main.empty && view.lineBlockAt(main.from).from != view.lineBlockAt(main.to).from', '!main.empty'],
    );
    // SVG has an attribute for each of these properties.
    rewrite(/(Align|Distribute)ElementsIcons\.js$/, [
      /style="([^"]*)"/g,
      (_, style) => style.replace(/([\w-]+):([^;]+);?/g, '$1="$2" '),
    ]);
  },
};

/** Provides the module `skep:element-templates`, an array of the JSON files in a folder. */
export const elementTemplates = (folder) => ({
  name: 'element-templates',
  setup({ onLoad, onResolve }) {
    onResolve({ filter: /^skep:element-templates$/ }, () => ({ path: 'element-templates', namespace: 'skep' }));
    onLoad({ filter: /.*/, namespace: 'skep' }, async () => {
      const names = (await readdir(folder)).filter((name) => name.endsWith('.json')).sort();
      const texts = await Promise.all(names.map((name) => readFile(join(folder, name), 'utf8')));
      return { contents: `[${texts.join(',')}]`, loader: 'json' };
    });
  },
});

/** diagram-js renders its menus with its own Preact, so htm must create their elements with that one, not with ours. */
export const menuPreact = {
  name: 'menu-preact',
  setup({ onResolve, resolve }) {
    onResolve({ filter: /^preact$/ }, ({ importer, kind }) => {
      const [, modules] = /^(.*node_modules).htm.preact/.exec(importer) ?? [];
      return modules && resolve('preact', { resolveDir: join(modules, '@bpmn-io/diagram-js-ui'), kind });
    });
  },
};
