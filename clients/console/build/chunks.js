// Plugins of esbuild that decide which code shares a file. esbuild makes one file for each set of importing pages.
import { mkdir, readFile, rm, symlink } from 'node:fs/promises';
import { dirname, join } from 'node:path';

/**
 * Keeps the code that every page needs in one file. Nearly all pages use the store, and through this import they use all
 * of that code, whatever they name themselves. The order of evaluation stays, because `main.tsx` is always first.
 */
export const oneFirstChunk = {
  name: 'one-first-chunk',
  setup({ onLoad }) {
    onLoad({ filter: /src.app.store\.ts$/ }, async ({ path }) => ({
      contents: `${await readFile(path, 'utf8')}\nimport '../main';`,
      loader: 'ts',
    }));
  },
};

/** During the build, this folder has a link to `node_modules`. */
export const COPIES = 'target/editors/';

/**
 * Gives the editors their own copies of the libraries, which esbuild finds through a link and so takes for other files.
 * Otherwise the viewers would load their libraries in many pieces, and with the parts that only the editors use.
 */
export const ownLibraries = {
  name: 'own-libraries',
  setup({ initialOptions: { absWorkingDir }, onStart, onEnd, onResolve, resolve }) {
    const link = join(absWorkingDir, COPIES, 'node_modules');
    const unlink = () => rm(link, { force: true });
    onStart(async () => {
      await mkdir(dirname(link), { recursive: true });
      await unlink();
      await symlink(join(absWorkingDir, 'node_modules'), link, 'junction');
    });
    onEnd(unlink);
    const redirect = (filter, from, resolveDir) =>
      onResolve({ filter }, ({ path, importer, kind }) =>
        importer.startsWith(from) ? resolve(path, { resolveDir, kind }) : undefined,
      );
    redirect(/^(@bpmn-io\/|bpmn-js|camunda-|diagram-js|dmn-js)/, join(absWorkingDir, 'src/editor/'), dirname(link));
    // Inferno listens on the document, so two copies would each handle every click.
    redirect(/^inferno$/, link, absWorkingDir);
  },
};
