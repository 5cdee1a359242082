// Lets the user name a new field at once, and makes its key from that name.
import type EventBus from 'diagram-js/lib/core/EventBus';
import type { Services } from '../links/extensions';
import { variableFor } from '../links/names';
import { type Field, fieldOf, freeKey } from './fields';

/** Before form-js claims the key. */
const PRIORITY = 2000;
const MOST_FRAMES = 30;

interface Command {
  context: { formField: Field; properties: Record<string, unknown> };
}

/**
 * The key follows the label until the user selects something else or sets a key. A later change of the label leaves it
 * alone, because a process may read it by then.
 */
function nameNewFields(eventBus: EventBus, services: Services) {
  let fresh: Field | undefined;
  let isPasting = false;

  /** The editor of the label appears some frames after the field. */
  function selectLabel(field: Field, framesLeft: number) {
    if (field !== fresh || !framesLeft) return;
    const { _container } = services.get<{ _container: HTMLElement }>('formEditor');
    const label = _container.querySelector<HTMLElement>('[data-entry-id$=label] .cm-content');
    if (!label || label.textContent !== (field.dateLabel ?? field.label))
      return void requestAnimationFrame(() => selectLabel(field, framesLeft - 1));
    label.focus();
    getSelection()!.selectAllChildren(label);
  }

  eventBus.on('commandStack.formFields.paste.preExecute', () => void (isPasting = true));
  eventBus.on('commandStack.changed', () => void (isPasting = false));
  eventBus.on('commandStack.formField.add.postExecuted', ({ context: { formField } }: Command) => {
    fresh = formField.key && !isPasting ? formField : undefined;
    // form-js first moves the focus to the field, when it draws it.
    requestAnimationFrame(() => selectLabel(formField, MOST_FRAMES));
  });
  eventBus.on('selection.changed', ({ selection }: { selection: Field | null }) => {
    if (selection !== fresh) fresh = undefined;
  });
  eventBus.on('commandStack.formField.edit.preExecute', PRIORITY, ({ context: { formField, properties } }: Command) => {
    if ('key' in properties) fresh = undefined;
    const label = properties.label ?? properties.dateLabel;
    if (formField !== fresh || typeof label !== 'string' || /^=|\{\{/.test(label)) return;
    const key = variableFor(label);
    if (key && key !== formField.key) properties.key = freeKey(services, fieldOf(services, formField._parent)!, key);
  });
}

export const NamingModule = { __init__: [['eventBus', 'injector', nameNewFields]] };
