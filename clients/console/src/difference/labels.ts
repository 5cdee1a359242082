// What modelers call the parts of BPMN and DMN files. Any other part is called by its XML name.

/** By the name of an element. An empty label adds nothing to the labels of what is inside. */
export const ELEMENTS: Record<string, string> = {
  extensionElements: '',
  ioMapping: '',
  taskHeaders: '',
  properties: '',
  executionListeners: '',
  taskListeners: '',
  linkedResources: '',
  laneSet: '',
  childLaneSet: '',
  loopCharacteristics: '',
  decisionTable: '',
  inputExpression: '',
  text: '',
  conditionExpression: 'Condition',
  multiInstanceLoopCharacteristics: 'Multi-instance',
  standardLoopCharacteristics: 'Loop',
  timeDuration: 'Timer duration',
  timeDate: 'Timer date',
  timeCycle: 'Timer cycle',
  userTask: 'Camunda user task',
  userTaskForm: 'Embedded form',
  flowNodeRef: 'Contains',
  input: 'Input mapping',
  output: 'Output mapping',
  inputEntry: 'When',
  outputEntry: 'Then',
};

/** By the names of an element and its attribute. The label replaces that of the element. */
export const ATTRIBUTES: Record<string, string> = {
  'taskDefinition.type': 'Job type',
  'taskDefinition.retries': 'Retries',
  'input.source': 'Input mapping',
  'output.source': 'Output mapping',
  'header.value': 'Header',
  'property.value': 'Property',
  'script.expression': 'Script',
  'script.resultVariable': 'Result variable',
  'calledDecision.decisionId': 'Called decision',
  'calledDecision.resultVariable': 'Result variable',
  'calledElement.processId': 'Called process',
  'formDefinition.formId': 'Form',
  'assignmentDefinition.assignee': 'Assignee',
  'assignmentDefinition.candidateGroups': 'Candidate groups',
  'assignmentDefinition.candidateUsers': 'Candidate users',
  'taskSchedule.dueDate': 'Due date',
  'taskSchedule.followUpDate': 'Follow-up date',
  'priorityDefinition.priority': 'Priority',
  'versionTag.value': 'Version tag',
  'subscription.correlationKey': 'Correlation key',
  'message.name': 'Message name',
  'signal.name': 'Signal name',
  'error.name': 'Error name',
  'error.errorCode': 'Error code',
  'escalation.name': 'Escalation name',
  'escalation.escalationCode': 'Escalation code',
  'linkEventDefinition.name': 'Link name',
};

/** By the name of an attribute alone. */
export const ANY_ATTRIBUTE: Record<string, string> = {
  sourceRef: 'From',
  targetRef: 'To',
  attachedToRef: 'Attached to',
  default: 'Default flow',
  cancelActivity: 'Interrupting',
  isInterrupting: 'Interrupting',
  isExecutable: 'Executable',
  isSequential: 'Sequential',
  triggeredByEvent: 'Event sub-process',
  processRef: 'Process',
  typeRef: 'Data type',
};

/** The attribute that identifies an entry of a list, by the name of the entry. */
export const IDENTIFIERS: Record<string, string> = {
  input: 'target',
  output: 'target',
  header: 'key',
  property: 'name',
  executionListener: 'eventType',
  taskListener: 'eventType',
  linkedResource: 'linkName',
};
