// Models for the tests of element templates.

const model = (id, roots, own, elements) => `<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"
    xmlns:own="urn:own" id="${id}-file" targetNamespace="urn:${id}">
  ${roots}
  <process id="${id}" isExecutable="true">
    ${own}
    ${Object.values(elements).join('\n    ')}
    ${Object.keys(elements)
      .map((to, at, all) => (at ? `<sequenceFlow id="to-${to}" sourceRef="${all[at - 1]}" targetRef="${to}"/>` : ''))
      .join('\n    ')}
  </process>
</definitions>
`;

const settings = (more = '') => `<documentation textFormat="text/html">Ask Ada</documentation><extensionElements>${more}
      <zeebe:ioMapping>
        <zeebe:input source="=amount" target="net"/><zeebe:input source="=net * 2" target="gross"/>
        <zeebe:output source="=receipt" target="paid"/>
      </zeebe:ioMapping>
      <zeebe:properties>
        <zeebe:property name="owner" value="billing"/>
        <zeebe:property name="skep.retry.noRetryOn" value="Declined"/><zeebe:property name="skep.retry.noRetryOn" value="Expired"/>
      </zeebe:properties>
      <zeebe:executionListeners><zeebe:executionListener eventType="end" type="audit"/></zeebe:executionListeners>
      <own:note>Kept</own:note>
    </extensionElements>`;

const JOB = `<zeebe:taskDefinition type="charge" retries="5"/>
      <zeebe:taskHeaders><zeebe:header key="currency" value="EUR"/></zeebe:taskHeaders>`;

const LINKS =
  '<zeebe:linkedResources><zeebe:linkedResource linkName="terms" resourceId="terms" resourceType="RPA" bindingType="latest"/></zeebe:linkedResources>';

/** Its elements have many settings that no template binds. */
export const CONFIGURED = model(
  'configured',
  `<message id="paid" name="paid"><extensionElements><zeebe:subscription correlationKey="=id"/></extensionElements></message>`,
  '<extensionElements><zeebe:properties><zeebe:property name="team" value="shop"/></zeebe:properties></extensionElements>',
  {
    start: '<startEvent id="start"/>',
    charge: `<serviceTask id="charge" name="Charge" own:cost="7">${settings(JOB + LINKS)}
      <ioSpecification id="data"><dataOutput id="receipt"/><inputSet/><outputSet><dataOutputRefs>receipt</dataOutputRefs></outputSet></ioSpecification>
    </serviceTask>`,
    send: `<sendTask id="send" messageRef="paid">${settings(JOB)}</sendTask>`,
    receive: `<receiveTask id="receive" messageRef="paid">${settings()}</receiveTask>`,
    wait: `<intermediateCatchEvent id="wait">${settings()}<messageEventDefinition id="waits" messageRef="paid"/></intermediateCatchEvent>`,
    pack: `<subProcess id="pack">${settings()}<startEvent id="inner"/></subProcess>
    <subProcess id="remind" triggeredByEvent="true">
      <startEvent id="due"><timerEventDefinition><timeDuration>P1D</timeDuration></timerEventDefinition></startEvent>
    </subProcess>`,
    end: '<endEvent id="end"/>',
  },
);

const ICON = "data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg'/%3E";
const link = (id, version = 1) => `zeebe:modelerTemplate="${id}" zeebe:modelerTemplateVersion="${version}"`;

/** Its tasks are linked to another tool's template for REST, to a team's own, and to Skep's for a retry policy. */
export const LINKED = model('linked', '', '', {
  start: '<startEvent id="start"/>',
  call: `<serviceTask id="call" name="Fetch rates" ${link('io.camunda.connectors.HttpJson.v2', 8)} zeebe:modelerTemplateIcon="${ICON}"><extensionElements>
      <zeebe:taskDefinition type="io.camunda:http-json:1"/>
      <zeebe:ioMapping>
        <zeebe:input source="noAuth" target="authentication.type"/><zeebe:input source="=verb" target="method"/>
        <zeebe:input source="http://localhost/rates" target="url"/><zeebe:input source="=url" target="origin"/>
      </zeebe:ioMapping>
    </extensionElements></serviceTask>`,
  archive: `<serviceTask id="archive" name="Archive" ${link('org.example.archive')}><extensionElements>
      <zeebe:taskDefinition type="archive"/>
      <zeebe:ioMapping><zeebe:input source="invoices" target="shelf"/><zeebe:output source="=box" target="box"/></zeebe:ioMapping>
      <zeebe:executionListeners><zeebe:executionListener eventType="end" type="audit"/></zeebe:executionListeners>
    </extensionElements></serviceTask>`,
  retry: `<serviceTask id="retry" name="Charge" ${link('io.skep.retry-policy-task')}>${settings(JOB)}</serviceTask>
    <boundaryEvent id="late" attachedToRef="retry" ${link('org.example.deadline')}>
      <timerEventDefinition><timeDuration>PT1H</timeDuration></timerEventDefinition>
    </boundaryEvent>`,
  end: '<endEvent id="end"/>',
});
