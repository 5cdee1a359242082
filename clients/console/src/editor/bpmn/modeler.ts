// bpmn-js, set up for Camunda 8 models.
import TemplateChooser from '@bpmn-io/element-template-chooser';
import TemplateIcons from '@bpmn-io/element-template-icon-renderer';
import { ZeebeVariableResolverModule } from '@bpmn-io/variable-resolver';
import {
  CreateAppendAnythingModule,
  CreateAppendElementTemplatesModule,
  RemoveTemplatesModule,
} from 'bpmn-js-create-append-anything';
import { CloudElementTemplatesPropertiesProviderModule } from 'bpmn-js-element-templates';
import {
  BpmnPropertiesPanelModule,
  BpmnPropertiesProviderModule,
  ZeebePropertiesProviderModule,
  ZeebeTooltipProvider,
} from 'bpmn-js-properties-panel';
import Modeler from 'bpmn-js/lib/Modeler';
import DataInputBehavior from 'bpmn-js/lib/features/modeling/behavior/DataInputAssociationBehavior';
import type BpmnFactory from 'bpmn-js/lib/features/modeling/BpmnFactory';
import type { Shape } from 'bpmn-js/lib/model/Types';
import ZeebeBehaviors from 'camunda-bpmn-js-behaviors/lib/camunda-cloud';
import type Canvas from 'diagram-js/lib/core/Canvas';
import type EventBus from 'diagram-js/lib/core/EventBus';
import zeebe from 'zeebe-bpmn-moddle/resources/zeebe.json';
import { textStyles } from '../../diagram/labels';
import { JobTypesModule } from '../links/job-types';
import { LinksModule } from '../links/provider';
import { SharedClipboardModule } from './clipboard';
import { ReadableIdsModule } from './readable-ids';
import { KeepPartsModule } from './replacing';
import { TemplateCheckModule } from './template-check';
import { KeepUnboundModule } from './templates/keeping';
import { FittingTemplatesModule } from './templates/offers';
import { OWN_TEMPLATES } from './templates/own';
import { ShowUnboundModule } from './templates/panel';
import { RetryPolicyModule } from './templates/retry-policy';

interface Command {
  context: object;
}

/** bpmn-js would replace the target of a data association with a placeholder whenever it moves or its element changes its type. */
function dataInputBehavior(eventBus: EventBus, factory: BpmnFactory) {
  const skipped = new WeakSet<object>();
  let replacements = 0;
  eventBus.on('commandStack.shape.replace.preExecute', PRIORITY, () => void replacements++);
  eventBus.on('commandStack.shape.replace.postExecuted', PRIORITY, () => void replacements--);
  eventBus.on('commandStack.connection.reconnect.preExecute', ({ context }: Command) => {
    if (replacements) skipped.add(context);
  });
  const on = (event: string, priority: number, listener: (command: Command) => void) =>
    event.includes('connection.move') ||
    eventBus.on(event, priority, (command: Command) => (skipped.has(command.context) ? undefined : listener(command)));
  return new DataInputBehavior({ on } as unknown as EventBus, factory);
}

/** Moving an element must not delete its settings. The Problems tab reports those that are invalid. */
const WITHOUT_CLEAN_UP = {
  cleanUpTimerExpressionBehavior: ['value', null],
  cleanUpConditionalEventBehavior: ['value', null],
  dataInputAssociationBehavior: ['factory', ['eventBus', 'bpmnFactory', dataInputBehavior]],
};

/** The engine also applies the input mappings of these elements, so a copy or a change of type must keep them. */
const WITH_INPUTS = ['bpmn:ReceiveTask', 'bpmn:IntermediateCatchEvent'];

const ZEEBE = {
  ...zeebe,
  types: zeebe.types.map((type) =>
    type.name === 'Input' ? { ...type, meta: { allowedIn: [...type.meta!.allowedIn, ...WITH_INPUTS] } } : type,
  ),
};

/** The groups of properties without which an element cannot run. */
const OPEN_GROUPS = [
  'general',
  'taskDefinition',
  'form',
  'calledDecision',
  'calledElement',
  'script',
  'condition',
  'timer',
  'message',
  'signal',
  'error',
];

/** Shorter than the time for which Save waits, see pages/editor/typing.ts. */
const INPUT_DELAY_MS = 300;

/** Above the library's own listeners. */
const PRIORITY = 2000;

/** The free space around a diagram. The palette is on the left, and the buttons are at the top. */
const MARGIN_PX = { left: 130, right: 40, vertical: 56 };

export function createModeler(container: HTMLElement, properties: HTMLElement) {
  const modeler = new Modeler({
    container,
    additionalModules: [
      BpmnPropertiesPanelModule,
      BpmnPropertiesProviderModule,
      ZeebePropertiesProviderModule,
      ZeebeBehaviors,
      WITHOUT_CLEAN_UP,
      ZeebeVariableResolverModule,
      CloudElementTemplatesPropertiesProviderModule,
      TemplateCheckModule,
      TemplateChooser,
      TemplateIcons,
      LinksModule,
      JobTypesModule,
      SharedClipboardModule,
      CreateAppendAnythingModule,
      CreateAppendElementTemplatesModule,
      RemoveTemplatesModule,
      ReadableIdsModule,
      KeepPartsModule,
      KeepUnboundModule,
      FittingTemplatesModule,
      ShowUnboundModule,
      RetryPolicyModule,
    ],
    moddleExtensions: { zeebe: ZEEBE },
    propertiesPanel: {
      parent: properties,
      tooltip: ZeebeTooltipProvider,
      layout: { groups: Object.fromEntries(OPEN_GROUPS.map((id) => [id, { open: true }])) },
    },
    debounceInput: INPUT_DELAY_MS,
    elementTemplates: OWN_TEMPLATES,
    textRenderer: textStyles(),
  });
  keepForeignExtensions(modeler);
  keepPressedPad(modeler);
  applyPopupInput(modeler);
  // Otherwise it would follow its element when a panel removes its marks later.
  modeler.on('diagram.destroy', PRIORITY, () => modeler.get<{ close(): void }>('contextPad').close());
  return modeler;
}

/** The large editor of an expression would apply its text only when it is closed. */
function applyPopupInput(modeler: Modeler) {
  const popup = modeler.get<{ commit(): void }>('feelPopup');
  const ended = new AbortController();
  const options = { capture: true, signal: ended.signal };
  let timer = 0;
  function applySoon() {
    clearTimeout(timer);
    timer = window.setTimeout(() => popup.commit(), INPUT_DELAY_MS);
  }
  for (const type of ['input', 'keydown', 'paste', 'cut', 'pointerup'])
    document.addEventListener(type, applySoon, options);
  document.addEventListener('focusout', () => popup.commit(), options);
  modeler.on('diagram.destroy', () => ended.abort());
}

/**
 * Pressing one of an element's buttons leaves the focused field, which changes the element. bpmn-js would then replace
 * the buttons, and the click would be lost. So the pad counts as closed during such a change.
 */
function keepPressedPad(modeler: Modeler) {
  const contextPad = modeler.get<{ _current: object | null }>('contextPad');
  let isPressed = false;
  let kept: object | null = null;
  modeler.on('contextPad.create', ({ pad }: { pad: HTMLElement }) => {
    pad.addEventListener('mousedown', ({ button }) => {
      isPressed = button === 0;
      addEventListener('mouseup', () => (isPressed = false), { capture: true, once: true });
    });
    pad.addEventListener('dragstart', () => (isPressed = false));
  });
  modeler.on('elements.changed', PRIORITY, () => {
    if (isPressed) [kept, contextPad._current] = [contextPad._current, null];
  });
  modeler.on('elements.changed', 1, () => {
    contextPad._current ??= kept;
    kept = null;
  });
}

/** bpmn-js would drop the elements and attributes of other tools when the type of an element changes. */
function keepForeignExtensions(modeler: Modeler) {
  modeler.on(
    'moddleCopy.canCopyProperty',
    PRIORITY,
    ({ property }: { property?: { $descriptor?: { isGeneric?: boolean } } }) =>
      // The editor never changes such an element, so the copy can share it.
      property?.$descriptor?.isGeneric ? property : undefined,
  );
  onReplace(modeler, (before, after) => Object.assign(after.businessObject.$attrs, before.businessObject.$attrs));
}

/** Calls the listener when a new shape takes the place of another, which is how an element changes its type. */
export function onReplace(modeler: Modeler, listener: (before: Shape, after: Shape) => void) {
  modeler.on(
    'commandStack.shape.replace.postExecuted',
    ({ context }: { context: { oldShape: Shape; newShape: Shape } }) => {
      listener(context.oldShape, context.newShape);
    },
  );
}

/** Calls the listener when a command, an undo or a redo ends in an exception, after which bpmn-js reports no more changes. */
export function onFailedCommand(modeler: Modeler, listener: () => void) {
  let isRunning = false;
  modeler.on('commandStack.changed', PRIORITY, () => void (isRunning = false));
  modeler.on(['commandStack.preExecute', 'commandStack.execute', 'commandStack.revert'], PRIORITY, () => {
    // Commands are synchronous.
    if (!isRunning) queueMicrotask(() => isRunning && listener());
    isRunning = true;
  });
}

/** Shows the whole diagram, at most at its real size, with the free space on the right, where a process grows. */
export function fit(modeler: Modeler) {
  const canvas = modeler.get<Canvas>('canvas');
  canvas.resized();
  const { inner, outer } = canvas.viewbox();
  const { left, right, vertical } = MARGIN_PX;
  const scale = Math.min(1, (outer.width - left - right) / inner.width, (outer.height - 2 * vertical) / inner.height);
  if (!(scale > 0)) return;
  const [width, height] = [outer.width / scale, outer.height / scale];
  canvas.viewbox({ x: inner.x - left / scale, y: inner.y - (height - inner.height) * 0.4, width, height });
}
