// Makes the site's navigation from the lists in the README.md files, which are index.md here.

/** The first link to each page whose path matches `pattern`, as `[text, path]`. */
const linksIn = (markdown, pattern) =>
  [...markdown.matchAll(/\[([^\]]+)\]\(([^)]+)\)/g)]
    .map(([, text, path]) => [text.replaceAll('`', ''), path])
    .filter(([, path], at, all) => pattern.test(path) && all.findIndex(([, other]) => other === path) === at);

/** The pages of a section, grouped by the headings of its list. */
function pagesOf(folder, markdown) {
  const pagesIn = (part) =>
    linksIn(part.match(/^(- |\d+\. |\| ).*/gm)?.join('\n') ?? '', /^[\w.-]+\.md$/).map(([text, page]) => ({
      text,
      link: folder + page,
    }));
  const [first, ...groups] = markdown.split(/^## /m);
  const grouped = groups.map((group) => ({ text: group.split('\n')[0], items: pagesIn(group) }));
  return [...pagesIn(first), ...grouped.filter(({ items }) => items.length)];
}

/** A sidebar for each section, by its path: all sections, and the pages of that one. `read` gives a page's Markdown. */
export function sidebars(read) {
  const sections = linksIn(read('index.md'), /^\w+\/README\.md$/).map(([text, page]) => ({
    text,
    link: `/${page.replace('README.md', '')}`,
  }));
  const sidebar = (path) =>
    sections.map(({ text, link }) => ({
      text,
      link,
      items: link === path ? pagesOf(link, read(`${link.slice(1)}index.md`)) : [],
    }));
  return Object.fromEntries(['/', ...sections.map(({ link }) => link)].map((path) => [path, sidebar(path)]));
}
