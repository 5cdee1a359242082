// Runs in a page, for template-losses.test.js. It edits a model with the editor's own modeler, and lists what is lost.
import { openFile } from '../../src/editor/bpmn/file';
import { createModeler } from '../../src/editor/bpmn/modeler';

const KEYS = { input: 'target', output: 'source', header: 'key', property: 'name' };
const BINDINGS = {
  'zeebe:input': ({ name }) => `/input[${name}]`,
  'zeebe:output': ({ source }) => `/output[${source}]`,
  'zeebe:taskHeader': ({ key }) => `/header[${key}]`,
  'zeebe:property': ({ name }) => `/property[${name}]`,
  'zeebe:taskDefinition': ({ property }) => `/taskDefinition @${property}`,
  'zeebe:adHoc': ({ property }) => `/adHoc @${property}`,
  'bpmn:Message#property': () => '@messageRef',
};

/** What only some types of element can have. */
const OF_A_TYPE =
  /EventDefinition|@(messageRef|implementation|operationRef|instantiate|scriptFormat|triggeredByEvent)=|\/(script|calledDecision|userTask|formDefinition|assignmentDefinition|taskSchedule|priorityDefinition|taskListeners|linkedResources|\w*[pP]erformer|potentialOwner|rendering)\b/;
const OF_A_JOB = /\/(taskDefinition|taskHeaders|jobPriorityDefinition)\b/;
/** A change of type omits attributes that only spell out their default. */
const DEFAULTS =
  /^ @((start|completion)Quantity=1|(isForCompensation|parallelMultiple)=false|(isInterrupting|cancelActivity)=true)$/;
const LINK = /@modelerTemplate/;

/** Attributes, texts, comments and empty elements, each with its path from the nearest element of the diagram. */
function factsOf(xml, shapeIds) {
  const facts = [];
  (function visit(node, owner, path) {
    for (const child of node.childNodes) {
      if (child instanceof CharacterData && child.data.trim()) facts.push([owner, `${path} ${child.data}`]);
      if (!(child instanceof Element) || child.localName === 'BPMNDiagram') continue;
      if (/^(incoming|outgoing)$/.test(child.localName)) continue;
      const key = KEYS[child.localName];
      const step = `${path}/${child.localName}${key ? `[${child.getAttribute(key)}]` : ''}`;
      const isOwner = shapeIds.has(child.id) || (child.id && !node.parentElement);
      const [id, own] = isOwner ? [child.id, ''] : [owner, step];
      for (const { localName, value, prefix } of child.attributes)
        if (prefix !== 'xmlns') facts.push([id, `${own} @${localName}=${value}`]);
      const isContainer = /^(extensionElements|ioMapping|taskHeaders|properties)$/.test(child.localName);
      if (child.localName.endsWith('EventDefinition') || !(child.hasAttributes() || isContainer)) facts.push([id, own]);
      visit(child, id, own);
    }
  })(new DOMParser().parseFromString(xml, 'text/xml'), '', '');
  return facts.map((fact) => fact.join('\t'));
}

function missing(facts, others) {
  const counts = new Map();
  for (const other of others) counts.set(other, (counts.get(other) ?? 0) + 1);
  return facts.filter((fact) => counts.set(fact, (counts.get(fact) ?? 0) - 1).get(fact) < 0);
}

const binds = (properties, fact) =>
  properties.some(({ binding }) => binding.type in BINDINGS && fact.includes(BINDINGS[binding.type](binding)));

const typeOf = ({ businessObject }) => `${businessObject.$type} ${businessObject.eventDefinitions?.[0]?.$type}`;
const tick = () => new Promise((resolve) => setTimeout(resolve));

/** Gives the number of edits of each kind, and the faults. */
window.editWithTemplates = async (text) => {
  if (new DOMParser().parseFromString(text, 'text/xml').querySelector('parsererror'))
    return { counts: { notXml: 1 }, faults: [] };
  const [canvas, panel] = [0, 1].map(() => document.body.appendChild(document.createElement('div')));
  canvas.style.height = '600px';
  const modeler = createModeler(canvas, panel);
  try {
    return await editAll(modeler, await openFile(modeler, text, 0), text, panel);
  } finally {
    modeler.destroy();
    document.body.replaceChildren();
  }
};

async function editAll(modeler, file, text, panel) {
  const [templates, registry, commands] = ['elementTemplates', 'elementRegistry', 'commandStack'].map((name) =>
    modeler.get(name),
  );
  const elements = () => registry.filter(({ type, id }) => type !== 'label' && !id.endsWith('_plane'));
  const shapeIds = new Set(elements().map(({ id }) => id));
  const types = new Map(elements().map((one) => [one.id, typeOf(one)]));
  const original = factsOf(text, shapeIds);
  const counts = { policies: 0, linked: 0, applied: 0, replaced: 0, unlinked: 0, removed: 0 };
  const faults = [];

  /** Reports the facts of `before` that the file no longer has, unless the edit may change them. */
  async function check(edit, before, mayLose) {
    const now = factsOf(await file.write(), shapeIds);
    const lost = missing(before, now).filter((one) => !mayLose(...one.split(/\t(.*)/s)));
    faults.push(...lost.map((one) => `${edit} lost ${one.slice(0, 200).replaceAll('\n', ' ')}`));
    const inputs = (facts, others) => facts.filter((one) => /\/input\[.* @target=/.test(one) && others.includes(one));
    const [was, is] = [inputs(before, now), inputs(now, before)].map((all) => [...new Set(all)].sort(byOwner).join());
    if (was !== is) faults.push(`${edit} reordered input mappings`);
    return now;
  }
  const byOwner = (a, b) => a.split('\t')[0].localeCompare(b.split('\t')[0]);

  async function undoAll(edit) {
    while (commands.canUndo()) commands.undo();
    const now = await check(`Undoing ${edit}`, original, () => false);
    faults.push(...missing(now, original).map((one) => `Undoing ${edit} left ${one}`));
  }

  /** Types into the first of these fields in the element's panel, if it has one. */
  async function type(element, selector, value) {
    modeler.get('eventBus').fire('selection.changed', { oldSelection: [], newSelection: [element] });
    await tick();
    const input = panel.querySelector(selector);
    if (!input) return false;
    input.value = value;
    input.dispatchEvent(new Event('input', { bubbles: true }));
    await tick();
    for (const name of ['blur', 'focusout']) input.dispatchEvent(new FocusEvent(name, { bubbles: true }));
    return true;
  }

  /** Types into the panel of each element. Each must get the value, and may lose only the one that it replaces. */
  async function typeInAll(edit, some, selector, value) {
    let count = 0;
    for (const element of some) if (await type(element, selector, value)) count++;
    const now = await check(edit, original, () => true);
    const owners = now.filter((one) => one.endsWith(`=${value}`)).map((one) => one.slice(0, -value.length));
    if (owners.length !== count) faults.push(`${edit} wrote ${owners.length} of ${count} values`);
    await check(edit, original, (id, fact) => owners.some((one) => `${id}\t${fact}`.startsWith(one)));
    await undoAll(edit);
    return count;
  }

  // The panel listens only once it is drawn.
  await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve, 50)));
  const nodes = elements().filter(({ waypoints, type }) => !waypoints && !/Gateway|Annotation|Data|Lane/.test(type));
  counts.policies = await typeInAll('The retry policy', nodes, '[name=skep-retry-backoff-0]', 'PT77S');
  const linked = nodes.filter(({ businessObject }) => businessObject.modelerTemplate);
  const field = ['CustomProperties', 'taskDefinition'].map((id) => `[data-group-id*=${id}] input[type=text]`);
  counts.linked = await typeInAll('A field of a linked element', linked, field.join(), 'edited77');
  // Drawing the panel would take most of the time.
  modeler.get('propertiesPanel')._destroy();

  /** A choice that shows other fields, because the library then applies the template again. */
  function changeValue(element, { properties }) {
    const active = properties.filter((one) => templates.isConditionMet(element, properties, one));
    const hasDependents = ({ id }) => properties.some((one) => JSON.stringify(one.condition ?? '').includes(`"${id}"`));
    const property = active.find((one) => one.choices && hasDependents(one)) ?? active.find((one) => one.label);
    const current = templates.getPropertyValue(element, property);
    const value = property.choices?.find((one) => one.value !== current).value ?? 'changed';
    templates.setPropertyValue(element, property, value);
    if (templates.getPropertyValue(element, property) !== value) faults.push(`${element.id} ignored ${property.id}`);
    return [property, ...active.filter((one) => !templates.isConditionMet(element, properties, one))];
  }

  for (const [turn, template] of templates.getLatest().entries()) {
    const takers = elements().filter((one) => templates.getLatest(one).includes(template));
    if (!takers.length) continue;
    /** The properties whose values may differ from the file's, by element. */
    const written = new Map();
    const retyped = new Map();
    /** The messages that an earlier template has written. */
    const messages = takers.flatMap(({ businessObject: one }) => (one.eventDefinitions?.[0] ?? one).messageRef ?? []);
    const ownMessages = messages.filter((one) => one.modelerTemplate).map(({ id }) => id);
    const hasUserTask = takers.some(({ type }) => type === 'bpmn:UserTask');
    const mayLose = (id, fact) =>
      ownMessages.includes(id) ||
      // The process holds the embedded form of a task that is no longer a user task.
      (hasUserTask && fact.includes('/userTaskForm')) ||
      (written.has(id) &&
        (LINK.test(fact) || binds(written.get(id), fact) || !!retyped.get(id)?.some((one) => one.test(fact))));

    function apply(id, next) {
      const old = templates.get(registry.get(id))?.properties ?? [];
      const element = templates.applyTemplate(registry.get(id), next);
      const fixed = next.properties.filter(
        (one) => /Hidden|Dropdown/.test(one.type) || /Message/.test(one.binding.type),
      );
      written.set(id, [...(written.get(id) ?? []), ...old, ...fixed]);
      if (typeOf(element) !== types.get(id))
        retyped.set(id, [
          ...(retyped.get(id) ?? []),
          OF_A_TYPE,
          DEFAULTS,
          ...(/Receive/.test(element.type) ? [OF_A_JOB] : []),
        ]);
      return element;
    }

    const ids = takers.map(({ id }) => id);
    for (const id of ids) apply(id, template);
    for (const id of ids) written.get(id).push(...changeValue(registry.get(id), template));
    counts.applied += ids.length;
    await check(`Applying ${template.id}`, original, mayLose);

    // Each element then gets one of the three ways to leave a template, and another for the next template.
    const ways = Map.groupBy(ids, (_, at) => ['replaced', 'unlinked', 'removed'][(at + turn) % 3]);
    for (const [way, some] of ways) counts[way] += some.length;
    for (const id of ways.get('replaced') ?? []) {
      const offered = templates.getLatest(registry.get(id));
      apply(id, offered[(offered.indexOf(template) + 1) % offered.length]);
    }
    for (const id of ways.get('unlinked') ?? []) templates.unlinkTemplate(registry.get(id));
    for (const id of ways.get('removed') ?? []) {
      written.get(id).push(...template.properties);
      templates.removeTemplate(registry.get(id));
    }
    await check(`Leaving ${template.id}`, original, mayLose);
    await undoAll(template.id);
  }
  return { counts, faults };
}
