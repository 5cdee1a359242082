// Marks each button with its source location, so that tests can record which buttons they have clicked.
import { readFile } from 'node:fs/promises';
import { relative } from 'node:path';

/** A tag that begins with `data-at` passes on the mark of its caller. */
const TAG = /<(?:button|Button|SaveButton|CopyButton|Dialog)(?:<\w+>)?(?=[\s>])(?!\s+data-at=)/g;

/** The source with `data-at="NAME:LINE"` in the tag of each button. */
export const mark = (source, name) =>
  source.replace(TAG, (tag, at) => `${tag} data-at="${name}:${source.slice(0, at).split('\n').length}"`);

/** The marks in bundled code. */
export const marksIn = (code) => [...code.matchAll(/"data-at":\s*"([^"]+:\d+)"/g)].map(([, place]) => place);

/** A plugin of esbuild for the sources below a folder. */
export const markButtons = (sources) => ({
  name: 'mark-buttons',
  setup(build) {
    build.onLoad({ filter: /\.tsx$/ }, async ({ path }) => ({
      contents: mark(await readFile(path, 'utf8'), relative(sources, path).replaceAll('\\', '/')),
      loader: 'tsx',
    }));
  },
});
