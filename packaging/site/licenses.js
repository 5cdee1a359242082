// Collects the licenses of the libraries that the site sends to browsers.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** A plugin for Vite that adds the folder of each bundled package to `folders`. */
export const bundledPackages = (folders) => ({
  name: 'bundled-packages',
  apply: (_, { isSsrBuild }) => !isSsrBuild,
  generateBundle(_, bundle) {
    for (const id of Object.values(bundle).flatMap(({ moduleIds }) => moduleIds ?? [])) {
      const folder = /^\/.*node_modules\/(@[^/]+\/)?[^/]+/.exec(id)?.[0];
      if (folder) folders.add(folder);
    }
  },
});

/** The text of THIRD-PARTY. Throws unless each package has a license that the folder `licenses` allows, and its text. */
export function licenseTexts(folders, licenses) {
  const allowed = readFileSync(join(licenses, 'allowed.txt'), 'utf8').match(/^[\w.-]+/gm);
  const sections = [...folders].sort().map((folder) => {
    const { name, version, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
    if (!allowed.includes(license))
      throw new Error(`Expected a license of packaging/licenses/allowed.txt, but ${name} has '${license}'`);
    const own = readdirSync(folder).find((file) => /^licen[cs]e/i.test(file));
    const text = own ? join(folder, own) : join(licenses, 'texts/npm', name, 'LICENSE');
    if (!existsSync(text)) throw new Error(`The package ${name} has no license text. Add it as ${text}`);
    return `==== ${name} ${version} (${license})\n\n${readFileSync(text, 'utf8').trim()}\n`;
  });
  return ['Libraries that are bundled in the site of the manual, with their licenses.\n', ...sections].join('\n');
}
