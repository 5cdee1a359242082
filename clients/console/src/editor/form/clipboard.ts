// Copies, cuts and pastes the selected component of a form. The clipboard has its JSON, so it also reaches other tabs.
import type EventBus from 'diagram-js/lib/core/EventBus';
import { explain } from '../../api/client';
import { notify } from '../../app/notice';
import { takesClipboard } from '../focus';
import type { Services } from '../links/extensions';
import { type Field, fieldOf, freeKey, type Paths } from './fields';
import { withRows } from './file';

interface Modeling {
  addFormField(attributes: object, parent: Field, index: number): Field;
  removeFormField(field: Field, parent: Field, index: number): void;
  claimKey(field: Field, key: string): void;
  claimPath(field: Field, path: string): void;
}

interface Pasted {
  fields: Field[];
  parent: Field;
  index: number;
}

type Types = { get(type: unknown): { config: { keyed?: boolean; pathed?: boolean } } };

const COMMAND = 'formFields.paste';
const withoutInternals = (name: string, value: unknown) => (/^_(parent|path)$/.test(name) ? undefined : value);
const PATH = /^[^.\s]+(\.[^.\s]+)*$/;

/** The components in the JSON of a component or a whole form. Throws for what form-js could not add. */
function componentsIn(text: string): Field[] {
  let copied: Field | undefined;
  try {
    copied = JSON.parse(text, withoutInternals);
  } catch {
    // Reported below.
  }
  const fields = copied?.type === 'default' && Array.isArray(copied.components) ? copied.components : [copied!];
  const pending = [...fields];
  for (const one of pending) {
    const isComponent = typeof one?.type === 'string' && one.type !== 'default' && Array.isArray(one.components ?? []);
    if (!isComponent) throw new Error('Select a component of a form, and copy it first.');
    const wrong = [one.key, one.path].find((key) => key && (typeof key !== 'string' || !PATH.test(key)));
    if (wrong) throw new Error(`${JSON.stringify(wrong)} is not a valid key.`);
    pending.push(...(one.components ?? []));
  }
  return fields;
}

function formClipboard(eventBus: EventBus, services: Services) {
  const modeling = services.get<Modeling>('modeling');
  const types = services.get<Types>('formFields');
  const selection = services.get<{ get(): Field | null; set(field: Field): void }>('selection');
  const editor = services.get<{ _container: HTMLElement; getSchema(): Field }>('formEditor');
  const commands = services.get<{
    register(name: string, handler: object): void;
    execute(name: string, context: Pasted): void;
  }>('commandStack');

  /** Each gets a new ID, a new row, and a key that is free. */
  function add({ fields, parent, index }: Pasted) {
    const rows = new Map<string | undefined, string | undefined>();
    fields.forEach(({ id: _, components, layout, ...copied }, at) => {
      const { keyed, pathed } = types.get(copied.type).config;
      const name = keyed ? 'key' : pathed && 'path';
      const key = name && copied[name] && freeKey(services, parent, copied[name]);
      const attributes = {
        ...copied,
        ...(key && { [name]: key }),
        ...(components && { components: [] }),
        layout: { ...layout, row: layout?.row && rows.get(layout.row) },
        _parent: parent.id,
      };
      withRows({ components: [attributes] });
      rows.set(layout?.row, attributes.layout.row);
      const field = modeling.addFormField(attributes, parent, index + at);
      if (key) {
        // form-js claims the key outside of any command, so it would stay taken after an undo.
        const paths = services.get<Paths>('pathRegistry');
        paths.unclaimPath(paths.getValuePath(field));
        modeling[keyed ? 'claimKey' : 'claimPath'](field, key);
      }
      add({ fields: components ?? [], parent: field, index: 0 });
    });
  }
  commands.register(COMMAND, { preExecute: add });

  /** The selected component, its parent, and its index there. */
  function selected() {
    const field = selection.get();
    const parent = fieldOf(services, field?._parent);
    return field && parent ? { field, parent, index: parent.components!.indexOf(field) } : null;
  }

  function copy(event: ClipboardEvent) {
    const place = selected();
    if (!place || String(getSelection())) return;
    event.preventDefault();
    const json = JSON.stringify(place.field, withoutInternals, 2);
    event.clipboardData!.setData('text/plain', json);
    if (event.type === 'cut') modeling.removeFormField(place.field, place.parent, place.index);
  }

  function paste(event: ClipboardEvent) {
    event.preventDefault();
    const place = selected();
    const parent = place?.parent ?? fieldOf(services, editor.getSchema().id)!;
    const index = place ? place.index + 1 : parent.components!.length;
    try {
      const fields = componentsIn(event.clipboardData!.getData('text/plain'));
      commands.execute(COMMAND, { fields, parent, index });
      selection.set(parent.components![index] ?? parent);
    } catch (error) {
      notify(`Nothing was pasted. ${explain(error)}`, true);
    }
  }

  const ended = new AbortController();
  for (const [type, listener] of [
    ['copy', copy],
    ['cut', copy],
    ['paste', paste],
  ] as const)
    document.addEventListener(type, (event) => takesClipboard(editor._container) && listener(event), {
      signal: ended.signal,
    });
  eventBus.on('form.destroy', () => ended.abort());
}

export const FormClipboardModule = { __init__: [['eventBus', 'injector', formClipboard]] };
