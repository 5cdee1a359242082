// DMN files for the tests of decisions.

const text = (tag, content) => `<${tag}><text>${content}</text></${tag}>`;
const rule = (inputs, output, note = '') =>
  `<rule><description>${note}</description>${inputs.map((one) => text('inputEntry', one)).join('')}${text('outputEntry', output)}</rule>`;
const input = (label, expression, type) =>
  `<input label="${label}"><inputExpression typeRef="${type}"><text>${expression}</text></inputExpression></input>`;
const requires = (id, kind, other) =>
  `<informationRequirement id="${id}"><required${kind} href="#${other}"/></informationRequirement>`;
const shape = (id, x, y) =>
  `<dmndi:DMNShape dmnElementRef="${id}"><dc:Bounds x="${x}" y="${y}" width="180" height="80"/></dmndi:DMNShape>`;
const edge = (id, [x, y], [toX, toY]) =>
  `<dmndi:DMNEdge dmnElementRef="${id}"><di:waypoint x="${x}" y="${y}"/><di:waypoint x="${toX}" y="${toY}"/></dmndi:DMNEdge>`;

/** A table and an expression that requires it, with a diagram. The rules have no ids. */
export const pricing = (share = '0.1') => `<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" xmlns:dmndi="https://www.omg.org/spec/DMN/20191111/DMNDI/"
    xmlns:dc="http://www.omg.org/spec/DMN/20180521/DC/" xmlns:di="http://www.omg.org/spec/DMN/20180521/DI/"
    id="pricing" name="Pricing" namespace="test">
  <decision id="discount" name="Discount">
    <decisionTable hitPolicy="FIRST">
      ${input('Amount', 'amount', 'number')}${input('Kind', 'customer.kind', 'string')}
      <output name="off" typeRef="number"/>
      ${rule(['&lt; 100', '-'], '0', 'small &lt;b&gt;orders&lt;/b&gt;')}
      ${rule(['&gt;= 100', '"member"'], `amount * ${share}`, 'members')}
      ${rule(['-', '-'], '5')}
    </decisionTable>
  </decision>
  <decision id="price" name="Price">
    <variable name="price" typeRef="number"/>
    ${requires('a', 'Decision', 'discount')}
    ${text('literalExpression', 'assert(amount - discount, amount &gt; 0, "No amount")')}
  </decision>
  <decision id="shipping" name="Shipping">${text('literalExpression', '7')}</decision>
  <dmndi:DMNDI><dmndi:DMNDiagram>
    ${shape('price', 0, 0)}${shape('discount', 0, 160)}${shape('shipping', 260, 0)}${edge('a', [90, 160], [90, 80])}
  </dmndi:DMNDiagram></dmndi:DMNDI>
</definitions>`;

/** Of another version of DMN, without a diagram, with boxed expressions and an id that is not ASCII. */
export const BOXED = `<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="https://www.omg.org/spec/DMN/20230324/MODEL/" id="boxed" name="Boxed" namespace="test">
  <inputData id="size" name="Size"><variable name="size" typeRef="number"/></inputData>
  <businessKnowledgeModel id="twice" name="twice">
    <variable name="twice"/>
    <encapsulatedLogic><formalParameter name="n"/>${text('literalExpression', 'n * 2')}</encapsulatedLogic>
  </businessKnowledgeModel>
  <decision id="größe" name="Parcel">
    <variable name="parcel"/>
    ${requires('a', 'Input', 'size')}
    <knowledgeRequirement><requiredKnowledge href="#twice"/></knowledgeRequirement>
    <context>
      <contextEntry><variable name="girth"/>
        <invocation>${text('literalExpression', 'twice')}
          <binding><parameter name="n"/>${text('literalExpression', 'size + 1')}</binding>
        </invocation>
      </contextEntry>
      <contextEntry><variable name="rates"/>
        <relation><column name="zone"/><row>${text('literalExpression', '"inland"')}</row></relation>
      </contextEntry>
      <contextEntry><variable name="class"/>
        <decisionTable>${input('Girth', 'girth', 'number')}<output name="class"/>${rule(['-'], '"light"')}</decisionTable>
      </contextEntry>
    </context>
  </decision>
</definitions>`;

export const ORDER = `<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"
    id="order-file" targetNamespace="test">
  <process id="order" isExecutable="true">
    <startEvent id="start"/>
    <sequenceFlow id="flow" sourceRef="start" targetRef="decide"/>
    <businessRuleTask id="decide">
      <extensionElements><zeebe:calledDecision decisionId="price" resultVariable="price"/></extensionElements>
    </businessRuleTask>
  </process>
</definitions>`;

/** Has what dmn-js does not write back: comments, default values, extensions, and an element that it does not know. */
export const UNUSUAL = `<?xml version="1.0" encoding="UTF-8"?>
<!-- Owned by sales -->
<d:definitions xmlns:d="https://www.omg.org/spec/DMN/20230324/MODEL/" xmlns:x="urn:example" x:owner="sales"
    xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="unusual" name="Unusual" namespace="test">
  <d:itemDefinition name="tSize"><d:typeRef>number</d:typeRef><d:typeConstraint><d:text>&gt; 0</d:text></d:typeConstraint></d:itemDefinition>
  <d:decision id="gebühr" name="Fee">
    <d:extensionElements><zeebe:versionTag value="v1"/><x:review by="ada">Due <x:on>Monday</x:on></x:review></d:extensionElements>
    <d:decisionTable hitPolicy="UNIQUE">
      <d:input><d:inputExpression typeRef="number"><d:text>size</d:text></d:inputExpression></d:input>
      <d:output name="fee"/>
      <!-- Agreed in March -->
      <d:rule><d:inputEntry><d:text><![CDATA[< 5]]></d:text></d:inputEntry><d:outputEntry><d:text>9007199254740993</d:text></d:outputEntry></d:rule>
    </d:decisionTable>
  </d:decision>
</d:definitions>`;
