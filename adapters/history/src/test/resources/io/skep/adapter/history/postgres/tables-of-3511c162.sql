-- The tables and indexes that commit 3511c162 makes.
CREATE TABLE process_instance(
  processInstanceKey bigint NOT NULL,
  instanceEnd bigint NOT NULL,
  onPartition smallint NOT NULL,
  processDefinitionId text COLLATE "C",
  processDefinitionName text COLLATE "C",
  processDefinitionVersion bigint,
  processDefinitionVersionTag text COLLATE "C",
  processDefinitionKey bigint,
  parentProcessInstanceKey bigint,
  parentElementInstanceKey bigint,
  rootProcessInstanceKey bigint,
  startDate bigint,
  endDate bigint,
  state text COLLATE "C",
  hasIncident boolean,
  tenantId text COLLATE "C",
  businessId text COLLATE "C",
  tags text[] COLLATE "C");
CREATE INDEX process_instance_by_id ON process_instance(processInstanceKey);
CREATE INDEX process_instance_by_start ON process_instance(startDate NULLS FIRST);
CREATE INDEX process_instance_by_end ON process_instance(endDate NULLS FIRST);
CREATE INDEX process_instance_by_parent ON process_instance(parentProcessInstanceKey);
CREATE INDEX process_instance_by_process ON process_instance(left(processDefinitionId, 100), startDate NULLS FIRST);
CREATE INDEX process_instance_by_business ON process_instance(left(businessId, 100));
CREATE TABLE element_instance(
  elementInstanceKey bigint NOT NULL,
  instanceEnd bigint NOT NULL,
  onPartition smallint NOT NULL,
  processInstanceKey bigint,
  rootProcessInstanceKey bigint,
  processDefinitionKey bigint,
  processDefinitionId text COLLATE "C",
  elementInstanceScopeKey bigint,
  startDate bigint,
  endDate bigint,
  elementId text COLLATE "C",
  elementName text COLLATE "C",
  type text COLLATE "C",
  state text COLLATE "C",
  hasIncident boolean,
  incidentKey bigint,
  tenantId text COLLATE "C");
CREATE INDEX element_instance_by_id ON element_instance(elementInstanceKey);
CREATE INDEX element_instance_by_instance ON element_instance(processInstanceKey);
CREATE TABLE variable(
  variableKey bigint NOT NULL,
  instanceEnd bigint NOT NULL,
  onPartition smallint NOT NULL,
  name text COLLATE "C",
  value text COLLATE "C",
  isTruncated boolean,
  scopeKey bigint,
  processInstanceKey bigint,
  rootProcessInstanceKey bigint,
  tenantId text COLLATE "C");
CREATE INDEX variable_by_id ON variable(variableKey);
CREATE INDEX variable_by_instance ON variable(processInstanceKey);
CREATE INDEX variable_by_value ON variable(left(name, 100), left(value, 100));
CREATE TABLE incident(
  incidentKey bigint NOT NULL,
  instanceEnd bigint NOT NULL,
  onPartition smallint NOT NULL,
  processDefinitionKey bigint,
  processDefinitionId text COLLATE "C",
  processInstanceKey bigint,
  rootProcessInstanceKey bigint,
  errorType text COLLATE "C",
  errorMessage text COLLATE "C",
  errorHashCode bigint,
  elementId text COLLATE "C",
  elementInstanceKey bigint,
  creationTime bigint,
  state text COLLATE "C",
  jobKey bigint,
  tenantId text COLLATE "C");
CREATE INDEX incident_by_id ON incident(incidentKey);
CREATE INDEX incident_by_instance ON incident(processInstanceKey);
CREATE TABLE job(
  jobKey bigint NOT NULL,
  instanceEnd bigint NOT NULL,
  onPartition smallint NOT NULL,
  type text COLLATE "C",
  worker text COLLATE "C",
  state text COLLATE "C",
  kind text COLLATE "C",
  listenerEventType text COLLATE "C",
  retries bigint,
  deadline bigint,
  endTime bigint,
  creationTime bigint,
  lastUpdateTime bigint,
  errorCode text COLLATE "C",
  errorMessage text COLLATE "C",
  hasFailedWithRetriesLeft boolean,
  isDenied boolean,
  deniedReason text COLLATE "C",
  customHeaders text COLLATE "C",
  elementId text COLLATE "C",
  elementInstanceKey bigint,
  processDefinitionId text COLLATE "C",
  processDefinitionKey bigint,
  processInstanceKey bigint,
  rootProcessInstanceKey bigint,
  tenantId text COLLATE "C");
CREATE INDEX job_by_id ON job(jobKey);
CREATE INDEX job_by_instance ON job(processInstanceKey);
CREATE TABLE user_task(
  userTaskKey bigint NOT NULL,
  instanceEnd bigint NOT NULL,
  onPartition smallint NOT NULL,
  name text COLLATE "C",
  state text COLLATE "C",
  assignee text COLLATE "C",
  candidateGroups text[] COLLATE "C",
  candidateUsers text[] COLLATE "C",
  priority bigint,
  creationDate bigint,
  completionDate bigint,
  followUpDate bigint,
  dueDate bigint,
  externalFormReference text COLLATE "C",
  formKey bigint,
  customHeaders text COLLATE "C",
  elementId text COLLATE "C",
  elementInstanceKey bigint,
  processName text COLLATE "C",
  processDefinitionId text COLLATE "C",
  processDefinitionVersion bigint,
  processDefinitionKey bigint,
  processInstanceKey bigint,
  rootProcessInstanceKey bigint,
  tags text[] COLLATE "C",
  tenantId text COLLATE "C");
CREATE INDEX user_task_by_id ON user_task(userTaskKey);
CREATE INDEX user_task_by_instance ON user_task(processInstanceKey);
CREATE TABLE message_subscription(
  messageSubscriptionKey bigint NOT NULL,
  instanceEnd bigint NOT NULL,
  onPartition smallint NOT NULL,
  messageName text COLLATE "C",
  correlationKey text COLLATE "C",
  messageSubscriptionState text COLLATE "C",
  lastUpdatedDate bigint,
  elementId text COLLATE "C",
  elementInstanceKey bigint,
  processDefinitionId text COLLATE "C",
  processDefinitionKey bigint,
  processInstanceKey bigint,
  rootProcessInstanceKey bigint,
  tenantId text COLLATE "C");
CREATE INDEX message_subscription_by_id ON message_subscription(messageSubscriptionKey);
CREATE INDEX message_subscription_by_instance ON message_subscription(processInstanceKey);
CREATE TABLE correlated_message_subscription(
  id bigint NOT NULL,
  instanceEnd bigint NOT NULL,
  onPartition smallint NOT NULL,
  subscriptionKey bigint,
  messageKey bigint,
  messageName text COLLATE "C",
  correlationKey text COLLATE "C",
  correlationTime bigint,
  elementId text COLLATE "C",
  elementInstanceKey bigint,
  partitionId bigint,
  processDefinitionId text COLLATE "C",
  processDefinitionKey bigint,
  processInstanceKey bigint,
  rootProcessInstanceKey bigint,
  tenantId text COLLATE "C");
CREATE INDEX correlated_message_subscription_by_id ON correlated_message_subscription(id);
CREATE INDEX correlated_message_subscription_by_instance ON correlated_message_subscription(processInstanceKey);
CREATE TABLE decision_instance(
  id bigint NOT NULL,
  instanceEnd bigint NOT NULL,
  onPartition smallint NOT NULL,
  decisionEvaluationInstanceKey text COLLATE "C",
  decisionEvaluationKey bigint,
  state text COLLATE "C",
  evaluationDate bigint,
  evaluationFailure text COLLATE "C",
  decisionDefinitionId text COLLATE "C",
  decisionDefinitionKey bigint,
  decisionDefinitionName text COLLATE "C",
  decisionDefinitionType text COLLATE "C",
  decisionDefinitionVersion bigint,
  decisionRequirementsKey bigint,
  rootDecisionDefinitionKey bigint,
  result text COLLATE "C",
  elementInstanceKey bigint,
  processDefinitionKey bigint,
  processInstanceKey bigint,
  rootProcessInstanceKey bigint,
  tenantId text COLLATE "C",
  evaluatedInputs text COLLATE "C",
  matchedRules text COLLATE "C");
CREATE INDEX decision_instance_by_id ON decision_instance(id);
CREATE INDEX decision_instance_by_instance ON decision_instance(processInstanceKey);
CREATE INDEX decision_instance_by_key ON decision_instance(left(decisionEvaluationInstanceKey, 100));
CREATE INDEX decision_instance_by_end ON decision_instance(instanceEnd);
CREATE TABLE sequence_flow(
  id bigint NOT NULL,
  instanceEnd bigint NOT NULL,
  onPartition smallint NOT NULL,
  sequenceFlowId text COLLATE "C",
  elementId text COLLATE "C",
  processInstanceKey bigint,
  rootProcessInstanceKey bigint,
  processDefinitionKey bigint,
  processDefinitionId text COLLATE "C",
  tenantId text COLLATE "C");
CREATE INDEX sequence_flow_by_id ON sequence_flow(id);
CREATE INDEX sequence_flow_by_instance ON sequence_flow(processInstanceKey);
CREATE TABLE batch_operation_item(
  id bigint NOT NULL,
  instanceEnd bigint NOT NULL,
  onPartition smallint NOT NULL,
  itemKey bigint,
  batchOperationKey bigint,
  operationType text COLLATE "C",
  state text COLLATE "C",
  processInstanceKey bigint,
  rootProcessInstanceKey bigint,
  processedDate bigint,
  errorMessage text COLLATE "C");
CREATE INDEX batch_operation_item_by_id ON batch_operation_item(id);
CREATE INDEX batch_operation_item_by_instance ON batch_operation_item(processInstanceKey);
CREATE TABLE variable_value(
  variableValueKey bigint NOT NULL,
  instanceEnd bigint NOT NULL,
  onPartition smallint NOT NULL,
  variableKey bigint,
  value text COLLATE "C",
  isTruncated boolean,
  replacedDate bigint,
  elementId text COLLATE "C",
  processInstanceKey bigint,
  rootProcessInstanceKey bigint,
  tenantId text COLLATE "C");
CREATE INDEX variable_value_by_id ON variable_value(variableValueKey);
CREATE INDEX variable_value_by_instance ON variable_value(processInstanceKey);
