// Small BPMN models around one connector.

/** Escapes text for an XML attribute in double quotes. */
export const escapeXml = (text) => String(text).replace(/[&<>"\n\r\t]/g, (character) => `&#${character.charCodeAt(0)};`);

const elements = (tag, keyAttribute, valueAttribute, entries) =>
  Object.entries(entries)
    .map(([key, value]) => `<${tag} ${keyAttribute}="${escapeXml(key)}" ${valueAttribute}="${escapeXml(value)}"/>`)
    .join('');

/** A process with the given elements. */
export const processModel = (id, content) => `
  <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"
      id="definitions" targetNamespace="test">
    <process id="${id}" isExecutable="true">${content}</process>
  </definitions>`;

/** A process with one service task. `inputs` has sources by target, and `headers` has values by key. */
export const taskModel = (id, type, inputs, headers = {}) =>
  processModel(
    id,
    `<startEvent id="start"/><sequenceFlow id="flow" sourceRef="start" targetRef="task"/>
    <serviceTask id="task"><extensionElements>
      <zeebe:taskDefinition type="${type}"/>
      <zeebe:ioMapping>${elements('zeebe:input', 'target', 'source', inputs)}</zeebe:ioMapping>
      <zeebe:taskHeaders>${elements('zeebe:header', 'key', 'value', headers)}</zeebe:taskHeaders>
    </extensionElements></serviceTask>`,
  );

/** A process that an inbound connector with the given properties starts. */
export const inboundModel = (id, properties) =>
  processModel(
    id,
    `<startEvent id="start"><extensionElements>
      <zeebe:properties>${elements('zeebe:property', 'name', 'value', properties)}</zeebe:properties>
    </extensionElements></startEvent>`,
  );
