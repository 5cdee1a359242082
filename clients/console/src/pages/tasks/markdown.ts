// Markdown as sanitized nodes. This file brings the libraries, so it is loaded when a task has documentation.
import { Marked } from 'marked';
import { StandIns, textNodes } from '../../form/markup';

const LINK_SCHEMES = ['https:', 'http:', 'mailto:', 'tel:'];

const escaped = (text: string) => text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);

const markdown = new Marked({
  breaks: true,
  renderer: {
    html: ({ text }) => escaped(text),
    // Loading an image would reveal to its host who reads the task, and when.
    image: ({ href, text }) => `<a href="${escaped(href)}">${escaped(text || href)}</a>`,
  },
});

/** HTML stays text, an image becomes a link to it, and a link with another scheme becomes its text. */
export function markdownNodes(text: string) {
  const nodes = textNodes(markdown.parse(text, { async: false }), new StandIns(), []);
  for (const link of nodes.querySelectorAll('a')) {
    const address = link.getAttribute('href') ?? '';
    if (!URL.canParse(address) || !LINK_SCHEMES.includes(new URL(address).protocol))
      link.replaceWith(...link.childNodes);
  }
  return nodes;
}
