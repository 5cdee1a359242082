// Bundles src/ into target/classes/console, from where the broker serves it.
import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { markButtons, marksIn } from './buttons.js';
import { oneFirstChunk, ownLibraries } from './chunks.js';
import { editorSheets, elementTemplates, menuPreact, withoutInlineStyles } from './editors.js';
import { formPreact, translatedForms } from './forms.js';
import { bundledPackages } from './packages.js';

const HOME = fileURLToPath(new URL('..', import.meta.url));
const OUT = join(HOME, 'target/classes/console');

const sheets = [];
const { metafile, outputFiles } = await build({
  absWorkingDir: HOME,
  entryPoints: ['src/main.tsx'],
  outdir: join(OUT, 'assets'),
  // A name changes with its content, so browsers keep these files.
  entryNames: '[name]-[hash]',
  chunkNames: '[name]-[hash]',
  assetNames: '[name]-[hash]',
  bundle: true,
  splitting: true,
  format: 'esm',
  target: 'es2022',
  minify: !process.env.READABLE,
  // Our licence list has these notices.
  legalComments: 'none',
  preserveSymlinks: true,
  loader: { '.woff2': 'file', '.woff': 'file', '.ttf': 'file', '.eot': 'empty', '.svg': 'file', '.png': 'file' },
  plugins: [
    markButtons(join(HOME, 'src')),
    oneFirstChunk,
    ownLibraries,
    editorSheets(sheets),
    withoutInlineStyles,
    translatedForms,
    formPreact,
    menuPreact,
    elementTemplates(join(HOME, '../../packaging/element-templates')),
  ],
  metafile: true,
  write: false,
  logLevel: 'warning',
}).catch(() => process.exit(1));

const [script, main] = Object.entries(metafile.outputs).find(([, one]) => one.entryPoint === 'src/main.tsx');
const address = (path) => `console/assets/${basename(path)}`;
const head = [
  `<link rel="stylesheet" href="${address(main.cssBundle)}" />`,
  ...main.imports
    .filter(({ kind }) => kind === 'import-statement')
    .map(({ path }) => `<link rel="modulepreload" href="${address(path)}" />`),
  `<script type="module" src="${address(script)}"></script>`,
];
// The first style sheet has the styles of all pages, also of those that are loaded later, except the editors'.
const files = outputFiles.filter(({ path }) => !path.endsWith('.css') || basename(path) === basename(main.cssBundle));
const page = await readFile(join(HOME, 'src/index.html'), 'utf8');
const buttons = files.filter(({ path }) => path.endsWith('.js')).flatMap(({ text }) => marksIn(text));

const wanted = new Map([
  ...files.map(({ path, contents }) => [path, contents]),
  [join(OUT, 'index.html'), page.replace('<!-- bundle -->', head.join('\n    '))],
  [join(OUT, 'icon.svg'), await readFile(join(HOME, 'src/icon.svg'))],
  [
    join(HOME, 'target/packages.tsv'),
    bundledPackages([...Object.values(metafile.outputs), ...sheets], HOME).join('\n'),
  ],
  [join(HOME, 'target/outputs.json'), JSON.stringify(metafile.outputs)],
  [join(HOME, 'target/buttons.txt'), [...new Set(buttons)].sort().join('\n')],
]);

await mkdir(join(OUT, 'assets'), { recursive: true });
for (const name of await readdir(OUT, { recursive: true })) {
  if (name !== 'assets' && !wanted.has(join(OUT, name))) await rm(join(OUT, name), { recursive: true, force: true });
}
// An unchanged file keeps its modification time, so that Maven does not rebuild because of it.
for (const [path, content] of wanted) {
  const former = await readFile(path).catch(() => null);
  if (!former?.equals(Buffer.from(content))) await writeFile(path, content);
}
