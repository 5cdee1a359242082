// Checks a built site. VitePress checks no anchors, and its build succeeds if a page fails to render.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const ORIGIN = 'http://site.invalid';

/** A line for each empty page, dead link and Mermaid diagram in the site in `folder`, which is served at `base`. */
export function problemsOf(folder, base) {
  const files = new Set(readdirSync(folder, { recursive: true }));
  const pages = new Map(
    [...files]
      .filter((file) => file.endsWith('.html') && file !== '404.html' && !file.startsWith('source/'))
      .sort()
      .map((file) => [file, readFileSync(join(folder, file), 'utf8')]),
  );

  function isDead(link, page) {
    const { origin, pathname, hash } = new URL(link, ORIGIN + base + page);
    if (origin !== ORIGIN) return false;
    const file = decodeURIComponent(pathname.replace(/\/$/, '/index.html').slice(base.length));
    if (!pathname.startsWith(base) || !files.has(file)) return true;
    return hash !== '' && !pages.get(file)?.includes(` id="${decodeURIComponent(hash.slice(1))}"`);
  }

  const problems = pages.has('index.html') ? [] : ['index.html: the start page is missing'];
  for (const [page, html] of pages) {
    const belowTitle = /<main[ >].*?<\/h1>(.*)<\/main>/s.exec(html)?.[1] ?? '';
    if (!belowTitle.replace(/<[^>]*>/g, '').trim())
      problems.push(`${page}: the page has no title, or no text below it`);
    if (html.includes('class="language-mermaid'))
      problems.push(`${page}: replace the Mermaid diagram with text or SVG`);
    const links = [...html.matchAll(/<(?:a|img|link|script)\b[^>]*? (?:href|src)="([^"]*)"/g)].map(([, link]) => link);
    for (const link of new Set(links)) if (isDead(link, page)) problems.push(`${page}: dead link ${link}`);
  }
  return problems;
}
