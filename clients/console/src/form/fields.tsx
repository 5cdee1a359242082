// The fields that the console draws in place of those of form-js, or around them.
//
// form-js renders them with its own copy of Preact, which tsconfig.json names, so they use its hooks and none of ours.
/** @jsxImportSource form-js-preact */
import * as library from '@bpmn-io/form-js-viewer';
import type { FunctionComponent } from 'form-js-preact';
import { withoutOverrides } from '../i18n/direction';
import { notation } from '../i18n/notation';
import { lookUp, t } from '../i18n/strings';
import { documentsIn } from './files';
import { blockedText, isAllowed, mayShowImage } from './hosts';
import { drawDocuments } from './island';
import { htmlNodes, markingNumbers, StandIns, textNodes } from './markup';
import type { Component } from './schema';

interface FieldProps {
  field: Component;
  domId: string;
  value: unknown;
}

type Field = FunctionComponent<FieldProps> & { config: object };

const Original = library as unknown as Record<
  'Text' | 'Html' | 'Image' | 'IFrame' | 'DocumentPreview' | 'FilePicker',
  Field
>;
const Label = library.Label as unknown as FunctionComponent<{ label?: string }>;
const markdown = new library.MarkdownRenderer();

/** Labels and descriptions show the first line only, so values with several become one. */
class Templating extends library.FeelersTemplating {
  override evaluate(...[template, context, options]: Parameters<library.FeelersTemplating['evaluate']>) {
    const sanitizer = (value: unknown) => String(value ?? '').replace(/\s*\n\s*/g, ' ');
    const result = super.evaluate(template, context, { sanitizer, ...options });
    return typeof result === 'string' ? withoutOverrides(result) : result;
  }
}

const sources = new WeakMap<Element, string>();

/** A `ref` that draws only when the source has changed, which most keystrokes do not do. */
const whenChanged = (source: string, draw: (element: HTMLElement) => void) => (element: HTMLElement | null) => {
  if (!element || sources.get(element) === source) return;
  sources.set(element, source);
  draw(element);
};

const useLine = (template = '') => String(library.useSingleLineTemplateEvaluation(template, { debug: true }) ?? '');

const Blocked = ({ text }: { text: string }) => (
  <div class="fjs-form-field">
    <p class="form-blocked">{text}</p>
  </div>
);

/** @param hosts those that the operator allows */
function fieldsFor(hosts: string[]): Record<keyof typeof Original, FunctionComponent<FieldProps>> {
  return {
    Text({ field: { text = '', strict } }) {
      const standIns = new StandIns();
      // An expression that is the whole text gives Markdown.
      const isExpression = text.startsWith('=');
      const sanitizer = isExpression ? (value: unknown) => String(value ?? '') : standIns.add;
      const template = isExpression ? text : markingNumbers(text);
      const source: string = library.useTemplateEvaluation(template, { debug: true, strict, sanitizer });
      const draw = (element: HTMLElement) =>
        element.replaceChildren(textNodes(markdown.render(withoutOverrides(source)), standIns, hosts));
      return <div class="fjs-form-field form-prose" ref={whenChanged(standIns.restore(source), draw)} />;
    },

    Html({ field: { content = '', strict } }) {
      const sanitizer = (value: unknown) => library.escapeHTML(String(value ?? ''));
      const source: string = library.useTemplateEvaluation(content, { debug: true, strict, sanitizer });
      function draw(element: HTMLElement) {
        const { nodes, sheets, hasColours } = htmlNodes(withoutOverrides(source), hosts);
        const root = element.shadowRoot ?? element.attachShadow({ mode: 'open' });
        const own = new CSSStyleSheet();
        own.replaceSync('img { max-width: 100% } .form-blocked { display: block; color: var(--quiet) }');
        root.adoptedStyleSheets = [own, ...sheets];
        root.replaceChildren(nodes);
        element.classList.toggle('has-colours', hasColours);
      }
      return (
        <div class="fjs-form-field form-html">
          <div ref={whenChanged(source, draw)} />
        </div>
      );
    },

    Image(props) {
      const [address, name] = [useLine(props.field.source), useLine(props.field.alt)];
      if (address && !mayShowImage(address, hosts)) return <Blocked text={blockedText('image', name, address)} />;
      return <Original.Image {...props} field={{ alt: '', ...props.field }} />;
    },

    IFrame(props) {
      const [address, name] = [useLine(props.field.url), useLine(props.field.label)];
      const mayShow = !address || (/^https:/i.test(address) && isAllowed(address, hosts));
      return mayShow ? <Original.IFrame {...props} /> : <Blocked text={blockedText('frame', name, address)} />;
    },

    DocumentPreview({ field }) {
      const documents = documentsIn(library.useExpressionEvaluation(field.dataSource ?? ''));
      return (
        <div class="fjs-form-field">
          <Label label={field.label} />
          <div ref={drawDocuments(documents, field.maxHeight)} />
          {!documents.length && <p class="quiet">{t.form.noDocument}</p>}
        </div>
      );
    },

    /** form-js would forget the documents that the variable has. They stay until others are picked. */
    FilePicker(props) {
      const documents = documentsIn(props.value);
      return (
        <div class={documents.length ? 'form-has-files' : ''}>
          <Original.FilePicker {...props} value={documents.length ? '' : props.value} />
          {documents.length > 0 && <div class="fjs-form-field" ref={drawDocuments(documents, 240)} />}
        </div>
      );
    },
  };
}

function translate(template: string, values: Record<string, unknown> = {}) {
  const isAboutNumbers = /m(in|ax)imum value|nearest valid values/.test(template);
  return lookUp(t.formJs, template).replace(/{([^}]+)}/g, (whole, name: string) => {
    const text = String(values[name] ?? whole);
    return isAboutNumbers ? notation.writeNumber(text) : text;
  });
}

/** A module for form-js. */
export function ownFields(hosts: string[]) {
  function register(formFields: library.FormFields) {
    for (const [name, field] of Object.entries(fieldsFor(hosts))) {
      const { config } = Original[name as keyof typeof Original];
      formFields.register((config as { type: string }).type, Object.assign(field, { config }));
    }
  }
  return { __init__: [['formFields', register]], templating: ['type', Templating], translate: ['value', translate] };
}
