// Makes VitePress read the pages as GitHub does, so that the same files serve both.
import { statSync } from 'node:fs';
import { join, posix } from 'node:path';

/** GitHub's anchor of a heading. */
export const slugify = (heading) =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');

/**
 * Where a link of a page leads on the site: `{href}`, with the `file` to copy from the repository if it is not a page.
 * Null for a folder, which the site cannot show. Throws for a missing file that is not a page.
 */
export function destination(href, page, { sources, base }) {
  if (/^(#|[a-z]+:)/.test(href)) return { href };
  const file = posix.join('docs', posix.dirname(page), href.replace(/#.*/, ''));
  if (/^docs\/.*\.md$/.test(file)) return { href: href.replace(/(^|\/)README\.md/, '$1index.md') };
  return statSync(join(sources, file)).isDirectory() ? null : { href: `${base}source/${file}`, file };
}

/** A plugin for markdown-it. It adds the files that pages link to to `site.linkedFiles`. */
export function asOnGitHub(md, site) {
  md.disable('emoji', true);

  // Vue would evaluate {{secrets.NAME}}, and leave the page empty.
  for (const name of ['text', 'code_inline']) {
    const render = md.renderer.rules[name];
    md.renderer.rules[name] = (...parameters) => render(...parameters).replaceAll('{{', '&#123;&#123;');
  }

  // VitePress gives only fenced code a frame and a scroll bar, and protects only that from Vue.
  md.core.ruler.push('indented_code', ({ tokens }) => {
    for (const token of tokens) if (token.type === 'code_block') token.type = 'fence';
  });

  md.core.ruler.push('site_links', ({ tokens, env }) => {
    const inline = tokens.flatMap(({ children }) => children ?? []);
    inline.forEach((token, at) => {
      if (token.type !== 'link_open') return;
      const to = destination(token.attrGet('href'), env.relativePath, site);
      if (!to) {
        token.attrs = null;
        token.tag = inline.slice(at).find(({ type }) => type === 'link_close').tag = 'span';
        return;
      }
      token.attrSet('href', to.href);
      if (!to.file) return;
      site.linkedFiles.add(to.file);
      // VitePress takes a link without a target for a page.
      token.attrSet('target', '_blank');
    });
  });
}
