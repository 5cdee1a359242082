// Keeps the editor from loading what a form links to, and lets it open forms with components that it does not know.

type Field = Record<string, unknown> & { type: string };
type Draw = (props: { field: Field }) => unknown;
type View = Draw & { config: object };

interface FormFields {
  get(type: string): View | undefined;
  register(type: string, view: View): void;
}

function addPlaceholders(fields: FormFields) {
  const known = fields.get.bind(fields);
  const [text, image, html] = ['text', 'image', 'html'].map(known) as [View, View, View];
  const viewOf = (config: object, view: Draw, change: (field: Field) => object): View =>
    Object.assign((props: { field: Field }) => view({ ...props, field: { ...props.field, ...change(props.field) } }), {
      config,
    });
  const note = (words: string) => ({ type: 'text', text: `*${words}*` });
  const withoutImages = ({ text = '' }: Field) => ({
    text: String(text).replaceAll('![', '[').replaceAll('<', '&lt;'),
  });
  const ifEmbedded = ({ source }: Field) => ({ source: String(source).startsWith('data:') ? source : '' });

  fields.register('text', viewOf(text.config, text, withoutImages));
  fields.register('image', viewOf(image.config, image, ifEmbedded));
  fields.register(
    'html',
    viewOf(html.config, text, () => note('HTML view, shown in the preview')),
  );
  // It is not registered, so that the palette does not offer it.
  const unknown = viewOf({ name: 'Unknown component', create: (field: Field) => field }, text, ({ type }) =>
    note(`Unknown component “${String(type).replace(/[^\w.-]/g, ' ')}”. It is saved as it is.`),
  );
  fields.get = (type) => known(type) ?? unknown;
}

export const placeholders = { __init__: [['formFields', addPlaceholders]] };
