// Drawing in the BPMN editor, as a user does.
import { until } from './browser.js';
import { draftText } from './editor.js';

export const shape = (page, id) => page.locator(`.bpmn-editor .djs-shape[data-element-id="${id}"]`);

/** One of the buttons above the diagram. */
export const tool = (page, name) => page.locator('.bpmn-tools').getByRole('button', { name, exact: true });

/** An entry of the properties panel by its `data-entry-id`, such as `id`, `name` or `taskDefinitionType`. */
export const property = (page, id) => page.locator(`.bpmn-properties [data-entry-id="${id}"]`);

/** Opens a group of the properties panel by its title, unless it is open. */
export async function openGroup(page, title) {
  const header = page.locator('.bio-properties-panel-group-header', { has: page.getByText(title, { exact: true }) });
  if (!(await header.evaluate(({ classList }) => classList.contains('open')))) await header.getByText(title).click();
}

/** Opens a menu of the selected element, `append` or `replace`, and chooses the first entry that has this name. */
export async function choose(page, menu, name) {
  await page.locator(`.djs-context-pad [data-action=${menu}]`).click();
  await page.locator('.djs-popup-search input').pressSequentially(name);
  await page.locator('.djs-popup-search-count').waitFor({ state: 'attached' });
  await page.locator('.djs-popup .entry', { hasText: name }).first().click();
  // The label of a new activity is being edited.
  await page.keyboard.press('Escape');
}

/** The text of the draft, once it contains this part. */
export const draftWith = (page, part) => until(async () => [await draftText(page)].find((text) => text.includes(part)));

/** Moves all elements down, which changes nothing but the layout. Lanes cannot be selected for that, and follow their pool. */
export async function moveAll(page, laneIds = []) {
  await tool(page, 'Fit').waitFor();
  await page.locator('.bpmn-editor .djs-container > svg').focus();
  await page.keyboard.press('Control+a');
  for (const id of laneIds)
    await shape(page, id).evaluateAll((lanes) =>
      lanes[0]?.dispatchEvent(new MouseEvent('click', { bubbles: true, shiftKey: true })),
    );
  await page.keyboard.press('ArrowDown');
  await tool(page, 'Undo').and(page.locator(':enabled')).waitFor();
}

/** Runs in a page. Compares two files by their elements, attributes, texts and comments, without their coordinates. */
export function difference([before, after]) {
  function factsOf(xml) {
    const facts = [];
    (function visit(node, path) {
      for (const child of node.childNodes) {
        if (child.nodeType === Node.COMMENT_NODE) facts.push(`${path} <!--${child.data}-->`);
        if (child.nodeType === Node.PROCESSING_INSTRUCTION_NODE) facts.push(`${path} <?${child.target} ${child.data}`);
      }
      const text = [...node.childNodes].flatMap((one) => (one instanceof Text ? one.data : [])).join('');
      if (text.trim()) facts.push(`${path} text ${JSON.stringify(text)}`);
      for (const child of node.children) {
        if (child.localName === 'waypoint') continue;
        const name = `{${child.namespaceURI}}${child.localName}`;
        // The shapes of a collapsed subprocess move to a diagram of their own.
        const shown = /^BPMN(Shape|Edge)$/.test(child.localName) && child.getAttribute('bpmnElement');
        // Annotations belong to the pool or to the collaboration, depending on how they were moved.
        const parent = /^(textAnnotation|association|group)$/.test(child.localName) ? '' : path;
        const own = shown ? `layout ${name} of ${shown}` : `${parent}/${name}${child.id && `#${child.id}`}`;
        facts.push(own);
        for (const { namespaceURI, localName, value } of child.attributes) {
          const isPosition = child.localName === 'Bounds' && /^(x|y|width|height)$/.test(localName);
          if (!isPosition) facts.push(`${own} @{${namespaceURI}}${localName}=${JSON.stringify(value)}`);
        }
        visit(child, own);
      }
    })(new DOMParser().parseFromString(xml, 'text/xml'), '');
    return facts;
  }
  function without(facts, others) {
    const counts = new Map();
    for (const other of others) counts.set(other, (counts.get(other) ?? 0) + 1);
    return facts.filter((fact) => counts.set(fact, (counts.get(fact) ?? 0) - 1).get(fact) < 0);
  }
  const [old, now] = [factsOf(before), factsOf(after)];
  const short = (fact) => fact.replace(/\{[^}]*\}/g, '');
  // The editor adds the layout, and the lists of flows that only repeat the flows' own ends.
  const isExpected = (fact) =>
    /^layout |\/BPMNDiagram|\/(incoming|outgoing)( |$)|^[^ ]* @(bpmndi|dc|di|xmlns)\b/.test(fact);
  return {
    lost: without(old, now).map(short),
    added: without(now, old)
      .map(short)
      .filter((fact) => !isExpected(fact)),
  };
}
