// Configures VitePress. `build` runs it in a copy of this folder, with the manual in `pages`.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { problemsOf } from '../check.js';
import { bundledPackages, licenseTexts } from '../licenses.js';
import { asOnGitHub, slugify } from '../markdown.js';
import { sidebars } from '../sidebars.js';

const sources = process.env.SKEP_SOURCES;
// ManualRoutes.java replaces the first part with the broker's context path.
const base = (process.env.SITE_BASE ?? '/skep-context-path/manual/').replace(/\/?$/, '/');
const linkedFiles = new Set();
const packages = new Set();

export default {
  title: 'Skep',
  description: 'The manual of the process engine Skep',
  base,
  srcDir: 'pages',
  head: [['link', { rel: 'icon', href: `${base}icon.svg`, type: 'image/svg+xml' }]],
  ignoreDeadLinks: 'localhostLinks',
  router: { prefetchLinks: false },
  markdown: {
    theme: { light: 'github-light-high-contrast', dark: 'github-dark-high-contrast' },
    anchor: { slugify },
    attrs: { disable: true },
    config: (md) => asOnGitHub(md, { sources, base, linkedFiles }),
  },
  themeConfig: {
    logo: '/icon.svg',
    sidebar: sidebars((page) => readFileSync(join('pages', page), 'utf8')),
    outline: [2, 3],
    search: {
      provider: 'local',
      options: {
        detailedView: true,
        miniSearch: { searchOptions: { combineWith: 'AND' } },
        // Decision records describe earlier designs.
        _render: (text, env, md) => (env.relativePath.startsWith('internals/adr/') ? '' : md.render(text, env)),
      },
    },
  },
  // The search index is one large chunk, which is loaded for the first search.
  vite: { plugins: [bundledPackages(packages)], build: { chunkSizeWarningLimit: 5000 } },

  // The site shares its origin with the console, so the broker allows no inline script. The theme's two only set a
  // class before the first paint: for dark mode, which it sets again later, and for the label of a key on macOS.
  metaChunk: true,
  transformHtml: (html) => html.replace(/<script id="check-[\w-]+">.*?<\/script>/gs, ''),

  buildEnd({ outDir }) {
    for (const file of linkedFiles) {
      const copy = join(outDir, 'source', file);
      mkdirSync(dirname(copy), { recursive: true });
      writeFileSync(copy, readFileSync(join(sources, file)));
    }
    writeFileSync(join(outDir, 'THIRD-PARTY'), licenseTexts(packages, join(sources, 'packaging/licenses')));
    const problems = problemsOf(outDir, base);
    if (problems.length) throw new Error(`The site has faults:\n${problems.join('\n')}`);
  },
};
