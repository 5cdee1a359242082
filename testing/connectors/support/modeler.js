// Applies element templates with the library that the Modeler uses, without a browser.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { buildSync } from 'esbuild';

// The modules of bpmn-js load only through a bundler.
const outfile = fileURLToPath(new URL('../target/modeler.cjs', import.meta.url));
const contents = `
  export { default as Modeler } from 'bpmn-js-headless/lib/Modeler';
  export { CloudElementTemplatesCoreModule } from 'bpmn-js-element-templates/core';
  export { default as zeebe } from 'zeebe-bpmn-moddle/resources/zeebe.json';`;
const resolveDir = fileURLToPath(new URL('..', import.meta.url));
buildSync({ stdin: { contents, resolveDir }, bundle: true, platform: 'node', mainFields: ['module', 'main'], outfile });
const { Modeler, CloudElementTemplatesCoreModule, zeebe } = createRequire(import.meta.url)(outfile);

/** Adds the diagram that bpmn-js needs, with all shapes in one place. */
function withDiagram(xml, processId) {
  const parts = [...xml.matchAll(/<(\w+) id="([^"]+)"/g)].map(([, tag, id]) => {
    if (tag === 'process') return '';
    if (tag === 'sequenceFlow')
      return `<b:BPMNEdge id="${id}_di" bpmnElement="${id}"><di:waypoint x="0" y="0"/><di:waypoint x="9" y="9"/></b:BPMNEdge>`;
    return `<b:BPMNShape id="${id}_di" bpmnElement="${id}" isExpanded="true"><dc:Bounds x="0" y="0" width="99" height="99"/></b:BPMNShape>`;
  });
  const diagram = `<b:BPMNDiagram id="diagram" xmlns:b="http://www.omg.org/spec/BPMN/20100524/DI"
      xmlns:dc="http://www.omg.org/spec/DD/20100524/DC" xmlns:di="http://www.omg.org/spec/DD/20100524/DI">
    <b:BPMNPlane id="plane" bpmnElement="${processId}">${parts.join('')}</b:BPMNPlane></b:BPMNDiagram>`;
  return xml.replace('</definitions>', `${diagram}</definitions>`);
}

/** Applies a template to an element of a model, with `values` by property ID in place of the defaults. Returns the new XML. */
export async function applyTemplate(xml, elementId, template, values) {
  const unknown = Object.keys(values).filter((id) => !template.properties.some((property) => property.id === id));
  assert.deepEqual(unknown, [], `Expected these fields in ${template.id}`);
  const properties = template.properties.map((one) => (one.id in values ? { ...one, value: values[one.id] } : one));
  const modeler = new Modeler({ additionalModules: [CloudElementTemplatesCoreModule], moddleExtensions: { zeebe } });
  const { warnings } = await modeler.importXML(withDiagram(xml, xml.match(/<process id="([^"]+)"/)[1]));
  assert.deepEqual(warnings, []);
  const element = modeler.get('elementRegistry').get(elementId);
  const templates = modeler.get('elementTemplates');
  modeler.get('elementTemplatesLoader').setTemplates([{ ...template, properties }]);
  const [offered] = templates.getLatest(element);
  assert.ok(offered, `Expected the Modeler to offer ${template.id} for a ${element.type}`);
  templates.applyTemplate(element, offered);
  return (await modeler.saveXML({ format: true })).xml;
}
