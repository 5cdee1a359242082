// One clipboard for all BPMN files, and the settings that bpmn-js would leave behind in the file of a copied element.
import type ModdleCopy from 'bpmn-js/lib/features/copy-paste/ModdleCopy';
import type BpmnFactory from 'bpmn-js/lib/features/modeling/BpmnFactory';
import type { Element, ModdleElement } from 'bpmn-js/lib/model/Types';
import type EventBus from 'diagram-js/lib/core/EventBus';
import Clipboard from 'diagram-js/lib/features/clipboard/Clipboard';
import { session } from '../../app/session';
import { addExtension, extensionOf, extensionsOf, type Services, setExtension } from '../links/extensions';

interface Descriptor {
  businessObject?: ModdleElement;
  referencedRootElement?: ModdleElement;
  embeddedForm?: string;
}

/** After bpmn-js has copied the element, and before it resolves the element's message or error. */
const AFTER_COPY = 700;
/** Before the library's own handling of embedded forms. */
const BEFORE_FORMS = 2000;
const ROOT_REFERENCES = ['messageRef', 'signalRef', 'errorRef', 'escalationRef'];
const EMBEDDED = 'camunda-forms:bpmn:';
const FORM = 'zeebe:FormDefinition';

const clipboard = new Clipboard();
session.subscribe(() => void (session.get().state === 'in' || clipboard.clear()));

const definitionsOf = (services: Services) =>
  services.get<{ getDefinitions(): ModdleElement }>('bpmnjs').getDefinitions();

const closest = (element: ModdleElement, test: (one: ModdleElement) => unknown): ModdleElement | undefined =>
  !element || test(element) ? element : closest(element.$parent, test);

/** An ID in another file may belong to another message, so a message is reused only if its settings are the same. */
function pasteRootElements(eventBus: EventBus, services: Services) {
  const settingsOf = (root: ModdleElement) => JSON.stringify({ ...root, id: undefined });
  const copies = new WeakMap<object, Map<ModdleElement, ModdleElement>>();
  eventBus.on('copyPaste.pasteElement', AFTER_COPY, (event: { descriptor: Descriptor; cache: object }) => {
    const { descriptor, cache } = event;
    const roots: ModdleElement[] = definitionsOf(services).get('rootElements');
    const copied = copies.get(cache) ?? new Map<ModdleElement, ModdleElement>();
    copies.set(cache, copied);
    function adopt(root: ModdleElement) {
      const known = roots.includes(root) ? root : roots.find((one) => settingsOf(one) === settingsOf(root));
      if (!known && !copied.has(root)) {
        const empty = services.get<BpmnFactory>('bpmnFactory').create(root.$type);
        copied.set(root, services.get<ModdleCopy>('moddleCopy').copyElement(root, empty));
      }
      return known ?? copied.get(root);
    }
    if (!descriptor.referencedRootElement) return;
    delete descriptor.referencedRootElement;
    const { businessObject } = descriptor;
    for (const holder of [businessObject, ...(businessObject.eventDefinitions ?? [])])
      for (const name of ROOT_REFERENCES) if (holder[name]) holder.set(name, adopt(holder[name]));
  });
}

/** Attributes of other tools, with the namespaces that this file does not declare. */
function pasteForeignAttributes(eventBus: EventBus, services: Services) {
  const clones = new WeakSet<object>();
  type Copying = { sourceElement: ModdleElement; targetElement: ModdleElement; clone: boolean };
  eventBus.on('moddleCopy.canCopyProperties', BEFORE_FORMS, ({ sourceElement, targetElement, clone }: Copying) => {
    if (clone) clones.add(targetElement);
    else if (!clones.has(sourceElement) && sourceElement.$model === targetElement.$model) return;
    for (const [name, value] of Object.entries(sourceElement.$attrs ?? {})) {
      if (/^(xmlns\b|xsi:type$)/.test(name)) continue;
      targetElement.$attrs[name] = value;
      const declaration = `xmlns:${name.split(':')[0]}`;
      const uri = closest(sourceElement, (one) => one.$attrs?.[declaration])?.$attrs[declaration];
      if (uri && (clone || definitionsOf(services).$attrs[declaration] !== uri))
        targetElement.$attrs[declaration] = uri;
    }
  });
}

/** An embedded form is stored in the process, not in its task. */
function pasteEmbeddedForms(eventBus: EventBus, services: Services) {
  const processOf = ({ businessObject }: Element) => closest(businessObject, (one) => one.$type === 'bpmn:Process');
  function formOf(element: Element): string | undefined {
    const [key, process] = [extensionOf(element, FORM)?.formKey, processOf(element)];
    return process && extensionsOf(process, 'zeebe:UserTaskForm').find(({ id }) => EMBEDDED + id === key)?.body;
  }
  eventBus.on('copyPaste.copyElement', ({ descriptor, element }: { descriptor: Descriptor; element: Element }) => {
    const form = !element.labelTarget && formOf(element);
    if (form) descriptor.embeddedForm = form;
  });
  type Created = { context: { shape: Element & Descriptor } };
  eventBus.on('commandStack.shape.create.postExecute', BEFORE_FORMS, ({ context: { shape } }: Created) => {
    const { embeddedForm: body } = shape;
    if (!body || body === formOf(shape)) return;
    const id = services
      .get<{ ids: { nextPrefixed(prefix: string): string } }>('moddle')
      .ids.nextPrefixed('UserTaskForm_');
    addExtension(services, shape, processOf(shape), 'zeebe:UserTaskForm', { id, body });
    setExtension(services, shape, FORM, { formKey: EMBEDDED + id });
  });
}

export const SharedClipboardModule = {
  __init__: [pasteRootElements, pasteForeignAttributes, pasteEmbeddedForms].map((one) => ['eventBus', 'injector', one]),
  clipboard: ['value', clipboard],
};
