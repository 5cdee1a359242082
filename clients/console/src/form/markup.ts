// The Markdown and HTML of a form as nodes: nothing in them runs, nothing is lost without a word, and values stay text.
import DOMPurify from 'dompurify';
import { isolated } from '../i18n/direction';
import { notation } from '../i18n/notation';
import { t } from '../i18n/strings';
import { blockedText, mayShowImage } from './hosts';

const TEXT_TAGS = (
  'a b blockquote br code del details div em h1 h2 h3 h4 h5 h6 hr i img li ol p pre s small span strong sub summary ' +
  'sup table tbody td th thead tr u ul'
).split(' ');
const TEXT_ATTRIBUTES = ['align', 'alt', 'href', 'src', 'start', 'title'];

/** Random, so that no text of a user begins with it. */
const NUMBER = `n${Math.random().toString(36).slice(2)}x`;

/** Templates give each value as a text. This one puts a mark before those that are numbers, for `StandIns`. */
export const markingNumbers = (template: string) =>
  template.replace(/\{\{=?([^\n#/{}=][^\n{}]*)\}\}/g, (whole, value: string) =>
    value.trim() ? `{{if (${value}) instance of number then "${NUMBER}" + string(${value}) else (${value})}}` : whole,
  );

/** Words that Markdown leaves alone, in place of the values of a template until the text is parsed. */
export class StandIns {
  readonly #mark = `v${Math.random().toString(36).slice(2)}x`;
  readonly #values: string[] = [];

  /** The word for a value. An address stays, so that it becomes a link. */
  add = (value: unknown) => {
    const text = String(value ?? '');
    if (!text || /^https?:\/\/[\w.:/?=&%#+-]*[a-z\d/]$/i.test(text)) return text;
    return `${this.#mark}${this.#values.push(text) - 1}x`;
  };

  /** @param isShown whether numbers get the locale's decimal separator. They get no groups: they may be years or IDs */
  restore = (text: string, isShown = false) =>
    text.replace(new RegExp(`${this.#mark}(\\d+)x`, 'g'), (_, at: string) => {
      const value = this.#values[Number(at)] ?? '';
      if (!value.startsWith(NUMBER)) return isShown ? isolated(value) : value;
      return isShown ? notation.writeNumber(value.slice(NUMBER.length), false) : value.slice(NUMBER.length);
    });
}

/** Of a document that loads and runs nothing. */
const bodyOf = (html: string) => new DOMParser().parseFromString(`<body>${html}`, 'text/html').body;

/** The security policy rejects `style` attributes in parsed text, so they are renamed to `data-style`. */
const withoutStyleAttributes = (html: string) =>
  html.replace(/<[a-z](?:"[^"]*"|'[^']*'|[^'">])*>/gi, (tag) =>
    tag.replace(/("[^"]*"|'[^']*')|\bstyle(?=\s*=)/gi, (_, quoted?: string) => quoted ?? 'data-style'),
  );

/** @param html what Markdown has become */
export function textNodes(html: string, standIns: StandIns, hosts: string[]) {
  // What only looks like a tag, as in `List<String>`, is text.
  const escaped = html
    .replace(/<input (checked="" )?disabled="" type="checkbox">/g, (_, checked?: string) => (checked ? '☑' : '☐'))
    .replace(/<(?!!--)(?=\/?([^\s/>]*))/g, (_, name: string) =>
      TEXT_TAGS.includes(name.toLowerCase()) ? '<' : '&lt;',
    );
  const body = bodyOf(withoutStyleAttributes(escaped));
  for (const element of [body, ...body.querySelectorAll('*')]) {
    for (const attribute of element.attributes) attribute.value = standIns.restore(attribute.value);
    for (const node of [...element.childNodes]) {
      if (node.nodeType !== Node.TEXT_NODE) continue;
      const text = standIns.restore(node.textContent ?? '', true);
      if (text !== node.textContent) node.replaceWith(made(body, 'user-text', text));
    }
  }
  return cleaned(body, hosts, { ALLOWED_TAGS: TEXT_TAGS, ALLOWED_ATTR: TEXT_ATTRIBUTES, ALLOW_DATA_ATTR: false });
}

/** The nodes of an HTML view, and its style sheets for a shadow root. */
export function htmlNodes(html: string, hosts: string[]) {
  const sheets: CSSStyleSheet[] = [];
  const rest = html.replace(/<style\b[^>]*>([^]*?)(?:<\/style\s*>|$)/gi, (_, css: string) => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(css);
    sheets.push(sheet);
    return '';
  });
  const body = bodyOf(withoutStyleAttributes(rest));
  for (const element of body.querySelectorAll('iframe, embed, object, video, audio')) {
    element.replaceWith(made(body, 'form-blocked', t.form.blockedElement(element.localName)));
  }
  const nodes = cleaned(body, hosts, { FORBID_TAGS: ['form', 'style', 'source'], FORBID_ATTR: ['srcset'] });
  const styled = nodes.querySelectorAll<HTMLElement>('[data-style]');
  for (const element of styled) element.style.cssText = element.dataset.style ?? '';
  return { nodes, sheets, hasColours: /color|background/i.test(html) && styled.length + sheets.length > 0 };
}

function made(near: Element, className: string, textContent: string) {
  return Object.assign(near.ownerDocument.createElement('span'), { className, textContent });
}

function cleaned(body: HTMLElement, hosts: string[], rules: Parameters<typeof DOMPurify.setConfig>[0]) {
  for (const image of body.querySelectorAll('img')) {
    const address = image.getAttribute('src') ?? '';
    if (mayShowImage(address, hosts)) image.setAttribute('alt', image.alt);
    else image.replaceWith(made(body, 'form-blocked', blockedText('image', image.alt, address)));
  }
  // eslint-disable-next-line no-restricted-syntax -- It is read, to be cleaned.
  const html = body.innerHTML;
  const nodes =
    DOMPurify.sanitize(html, { ...rules, ADD_ATTR: ['class'], RETURN_DOM_FRAGMENT: true }) ?? new DocumentFragment();
  // What was typed into the form stays while a link is read.
  for (const link of nodes.querySelectorAll('a')) {
    link.setAttribute('target', '_blank');
    link.setAttribute('rel', 'noopener noreferrer');
  }
  return nodes;
}
