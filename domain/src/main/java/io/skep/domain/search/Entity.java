package io.skep.domain.search;

import static io.skep.domain.search.FieldDeclaration.choice;
import static io.skep.domain.search.FieldDeclaration.declare;
import static io.skep.domain.search.FieldType.BOOLEAN;
import static io.skep.domain.search.FieldType.DATE;
import static io.skep.domain.search.FieldType.INTEGER;
import static io.skep.domain.search.FieldType.JSON;
import static io.skep.domain.search.FieldType.KEY;
import static io.skep.domain.search.FieldType.TEXT;
import static io.skep.domain.search.FieldType.TEXTS;
import static io.skep.domain.search.Use.CUT;
import static io.skep.domain.search.Use.DETAIL;
import static io.skep.domain.search.Use.FILTER;
import static io.skep.domain.search.Use.SHOW;
import static io.skep.domain.search.Use.SORT;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// What can be searched for, each with its fields. Tables, filters, sorting and JSON follow from
/// what stands here.
///
/// Fields without [Use#SHOW] are there to be compared, or for other reads than searches.
public enum Entity {
  PROCESS_INSTANCE(
      "process-instances",
      "processInstanceKey",
      Place.ONE_PARTITION,
      declare("processInstanceKey", KEY, FILTER, SORT, SHOW),
      declare("processDefinitionId", TEXT, FILTER, SORT, SHOW),
      declare("processDefinitionName", TEXT, FILTER, SORT, SHOW),
      declare("processDefinitionVersion", INTEGER, FILTER, SORT, SHOW),
      declare("processDefinitionVersionTag", TEXT, FILTER, SORT, SHOW),
      declare("processDefinitionKey", KEY, FILTER, SORT, SHOW),
      declare("parentProcessInstanceKey", KEY, FILTER, SORT, SHOW),
      declare("parentElementInstanceKey", KEY, FILTER, SORT, SHOW),
      declare("rootProcessInstanceKey", KEY, FILTER, SHOW),
      declare("startDate", DATE, FILTER, SORT, SHOW),
      declare("endDate", DATE, FILTER, SORT, SHOW),
      choice("state", Choices.PROCESS_STATES, FILTER, SORT, SHOW),
      declare("hasIncident", BOOLEAN, FILTER, SORT, SHOW),
      declare("tenantId", TEXT, FILTER, SORT, SHOW),
      declare("businessId", TEXT, FILTER, SORT, SHOW),
      declare("tags", TEXTS, FILTER, SHOW)),

  /// Without the process instance itself, which is the scope of the outermost ones.
  ELEMENT_INSTANCE(
      "element-instances",
      "elementInstanceKey",
      Place.ONE_PARTITION,
      declare("elementInstanceKey", KEY, FILTER, SORT, SHOW),
      declare("processInstanceKey", KEY, FILTER, SORT, SHOW),
      declare("rootProcessInstanceKey", KEY, FILTER, SHOW),
      declare("processDefinitionKey", KEY, FILTER, SORT, SHOW),
      declare("processDefinitionId", TEXT, FILTER, SORT, SHOW),
      declare("elementInstanceScopeKey", KEY, FILTER),
      declare("startDate", DATE, FILTER, SORT, SHOW),
      declare("endDate", DATE, FILTER, SORT, SHOW),
      declare("elementId", TEXT, FILTER, SORT, SHOW),
      declare("elementName", TEXT, FILTER, SORT, SHOW),
      choice("type", Choices.ELEMENT_TYPES, FILTER, SORT, SHOW),
      choice("state", Choices.ELEMENT_STATES, FILTER, SORT, SHOW),
      declare("hasIncident", BOOLEAN, FILTER, SHOW),
      declare("incidentKey", KEY, FILTER, SORT, SHOW),
      declare("tenantId", TEXT, FILTER, SORT, SHOW)),

  /// Its value is canonical JSON as text: a text has its quotes.
  VARIABLE(
      "variables",
      "variableKey",
      Place.ONE_PARTITION,
      declare("variableKey", KEY, FILTER, SORT, SHOW),
      declare("name", TEXT, FILTER, SORT, SHOW),
      declare("value", TEXT, FILTER, SORT, SHOW, CUT),
      declare("isTruncated", BOOLEAN, FILTER, SHOW),
      declare("scopeKey", KEY, FILTER, SORT, SHOW),
      declare("processInstanceKey", KEY, FILTER, SORT, SHOW),
      declare("rootProcessInstanceKey", KEY, FILTER, SHOW),
      declare("tenantId", TEXT, FILTER, SORT, SHOW)),

  INCIDENT(
      "incidents",
      "incidentKey",
      Place.ONE_PARTITION,
      declare("incidentKey", KEY, FILTER, SORT, SHOW),
      declare("processDefinitionKey", KEY, FILTER, SORT, SHOW),
      declare("processDefinitionId", TEXT, FILTER, SORT, SHOW),
      declare("processInstanceKey", KEY, FILTER, SORT, SHOW),
      declare("rootProcessInstanceKey", KEY, FILTER, SHOW),
      choice("errorType", Choices.INCIDENT_TYPES, FILTER, SORT, SHOW),
      declare("errorMessage", TEXT, FILTER, SORT, SHOW),
      declare("errorHashCode", INTEGER, FILTER),
      declare("elementId", TEXT, FILTER, SORT, SHOW),
      declare("elementInstanceKey", KEY, FILTER, SORT, SHOW),
      declare("creationTime", DATE, FILTER, SORT, SHOW),
      choice("state", Choices.INCIDENT_STATES, FILTER, SORT, SHOW),
      declare("jobKey", KEY, FILTER, SORT, SHOW),
      declare("tenantId", TEXT, FILTER, SORT, SHOW)),

  JOB(
      "jobs",
      "jobKey",
      Place.ONE_PARTITION,
      declare("jobKey", KEY, FILTER, SORT, SHOW),
      declare("type", TEXT, FILTER, SORT, SHOW),
      declare("worker", TEXT, FILTER, SORT, SHOW),
      choice("state", Choices.JOB_STATES, FILTER, SORT, SHOW),
      choice("kind", Choices.JOB_KINDS, FILTER, SORT, SHOW),
      choice("listenerEventType", Choices.LISTENER_EVENTS, FILTER, SORT, SHOW),
      declare("retries", INTEGER, FILTER, SORT, SHOW),
      declare("deadline", DATE, FILTER, SORT, SHOW),
      declare("endTime", DATE, FILTER, SORT, SHOW),
      declare("creationTime", DATE, FILTER, SHOW),
      declare("lastUpdateTime", DATE, FILTER, SHOW),
      declare("errorCode", TEXT, FILTER, SORT, SHOW),
      declare("errorMessage", TEXT, FILTER, SORT, SHOW),
      declare("hasFailedWithRetriesLeft", BOOLEAN, FILTER, SORT, SHOW),
      declare("isDenied", BOOLEAN, FILTER, SORT, SHOW),
      declare("deniedReason", TEXT, FILTER, SORT, SHOW),
      declare("customHeaders", JSON, SHOW),
      declare("elementId", TEXT, FILTER, SORT, SHOW),
      declare("elementInstanceKey", KEY, FILTER, SORT, SHOW),
      declare("processDefinitionId", TEXT, FILTER, SORT, SHOW),
      declare("processDefinitionKey", KEY, FILTER, SORT, SHOW),
      declare("processInstanceKey", KEY, FILTER, SORT, SHOW),
      declare("rootProcessInstanceKey", KEY, FILTER, SHOW),
      declare("tenantId", TEXT, FILTER, SORT, SHOW)),

  USER_TASK(
      "user-tasks",
      "userTaskKey",
      Place.ONE_PARTITION,
      declare("userTaskKey", KEY, FILTER, SHOW),
      declare("name", TEXT, FILTER, SORT, SHOW),
      choice("state", Choices.USER_TASK_STATES, FILTER, SHOW),
      declare("assignee", TEXT, FILTER, SHOW),
      declare("candidateGroups", TEXTS, FILTER, SHOW).askedAs("candidateGroup"),
      declare("candidateUsers", TEXTS, FILTER, SHOW).askedAs("candidateUser"),
      declare("priority", INTEGER, FILTER, SORT, SHOW),
      declare("creationDate", DATE, FILTER, SORT, SHOW),
      declare("completionDate", DATE, FILTER, SORT, SHOW),
      declare("followUpDate", DATE, FILTER, SORT, SHOW),
      declare("dueDate", DATE, FILTER, SORT, SHOW),
      declare("externalFormReference", TEXT, SHOW),
      declare("formKey", KEY, SHOW),
      declare("customHeaders", JSON, SHOW),
      declare("elementId", TEXT, FILTER, SHOW),
      declare("elementInstanceKey", KEY, FILTER, SHOW),
      declare("processName", TEXT, SHOW),
      declare("processDefinitionId", TEXT, FILTER, SHOW),
      declare("processDefinitionVersion", INTEGER, SHOW),
      declare("processDefinitionKey", KEY, FILTER, SHOW),
      declare("processInstanceKey", KEY, FILTER, SHOW),
      declare("rootProcessInstanceKey", KEY, FILTER, SHOW),
      declare("tags", TEXTS, FILTER, SHOW),
      declare("tenantId", TEXT, FILTER, SHOW)),

  /// With its model as XML, and the id of the form of its start event if that has one.
  PROCESS_DEFINITION(
      "process-definitions",
      "processDefinitionKey",
      Place.EVERYWHERE,
      declare("processDefinitionKey", KEY, FILTER, SORT, SHOW),
      declare("processDefinitionId", TEXT, FILTER, SORT, SHOW),
      declare("name", TEXT, FILTER, SORT, SHOW),
      declare("version", INTEGER, FILTER, SORT, SHOW),
      declare("versionTag", TEXT, FILTER, SORT, SHOW),
      declare("resourceName", TEXT, FILTER, SORT, SHOW),
      declare("hasStartForm", BOOLEAN, FILTER, SHOW),
      choice("state", Choices.DEFINITION_STATES, FILTER, SHOW),
      declare("isLatestVersion", BOOLEAN, FILTER),
      declare("tenantId", TEXT, FILTER, SORT, SHOW),
      declare("startFormId", TEXT),
      declare("xml", TEXT, DETAIL)),

  MESSAGE_SUBSCRIPTION(
      "message-subscriptions",
      "messageSubscriptionKey",
      Place.ONE_PARTITION,
      declare("messageSubscriptionKey", KEY, FILTER, SORT, SHOW),
      declare("messageName", TEXT, FILTER, SORT, SHOW),
      declare("correlationKey", TEXT, FILTER, SORT, SHOW),
      choice("messageSubscriptionState", Choices.SUBSCRIPTION_STATES, FILTER, SORT, SHOW),
      declare("lastUpdatedDate", DATE, FILTER, SORT, SHOW),
      declare("elementId", TEXT, FILTER, SORT, SHOW),
      declare("elementInstanceKey", KEY, FILTER, SORT, SHOW),
      declare("processDefinitionId", TEXT, FILTER, SORT, SHOW),
      declare("processDefinitionKey", KEY, FILTER, SHOW),
      declare("processInstanceKey", KEY, FILTER, SORT, SHOW),
      declare("rootProcessInstanceKey", KEY, FILTER, SHOW),
      declare("tenantId", TEXT, FILTER, SORT, SHOW)),

  /// A message that was given to somebody. A subscription may take several.
  CORRELATED_MESSAGE_SUBSCRIPTION(
      "correlated-message-subscriptions",
      "subscriptionKey",
      Place.ONE_PARTITION,
      declare("subscriptionKey", KEY, FILTER, SORT, SHOW),
      declare("messageKey", KEY, FILTER, SORT, SHOW),
      declare("messageName", TEXT, FILTER, SORT, SHOW),
      declare("correlationKey", TEXT, FILTER, SORT, SHOW),
      declare("correlationTime", DATE, FILTER, SORT, SHOW),
      declare("elementId", TEXT, FILTER, SORT, SHOW),
      declare("elementInstanceKey", KEY, FILTER, SORT, SHOW),
      declare("partitionId", INTEGER, FILTER, SORT, SHOW),
      declare("processDefinitionId", TEXT, FILTER, SORT, SHOW),
      declare("processDefinitionKey", KEY, FILTER, SORT, SHOW),
      declare("processInstanceKey", KEY, FILTER, SORT, SHOW),
      declare("rootProcessInstanceKey", KEY, FILTER, SHOW),
      declare("tenantId", TEXT, FILTER, SORT, SHOW)),

  DECISION_INSTANCE(
      "decision-instances",
      "decisionEvaluationInstanceKey",
      Place.ONE_PARTITION,
      declare("decisionEvaluationInstanceKey", TEXT, FILTER, SORT, SHOW),
      declare("decisionEvaluationKey", KEY, FILTER, SORT, SHOW),
      choice("state", Choices.DECISION_STATES, FILTER, SORT, SHOW),
      declare("evaluationDate", DATE, FILTER, SORT, SHOW),
      declare("evaluationFailure", TEXT, FILTER, SORT, SHOW),
      declare("decisionDefinitionId", TEXT, FILTER, SORT, SHOW),
      declare("decisionDefinitionKey", KEY, FILTER, SORT, SHOW),
      declare("decisionDefinitionName", TEXT, FILTER, SORT, SHOW),
      choice("decisionDefinitionType", Choices.DECISION_TYPES, FILTER, SORT, SHOW),
      declare("decisionDefinitionVersion", INTEGER, FILTER, SORT, SHOW),
      declare("decisionRequirementsKey", KEY, FILTER),
      declare("rootDecisionDefinitionKey", KEY, FILTER, SORT, SHOW),
      declare("result", TEXT, SHOW),
      declare("elementInstanceKey", KEY, FILTER, SORT, SHOW),
      declare("processDefinitionKey", KEY, FILTER, SORT, SHOW),
      declare("processInstanceKey", KEY, FILTER, SORT, SHOW),
      declare("rootProcessInstanceKey", KEY, FILTER, SHOW),
      declare("tenantId", TEXT, FILTER, SORT, SHOW),
      declare("evaluatedInputs", JSON, SHOW, DETAIL),
      declare("matchedRules", JSON, SHOW, DETAIL)),

  DECISION_DEFINITION(
      "decision-definitions",
      "decisionDefinitionKey",
      Place.EVERYWHERE,
      declare("decisionDefinitionKey", KEY, FILTER, SORT, SHOW),
      declare("decisionDefinitionId", TEXT, FILTER, SORT, SHOW),
      declare("name", TEXT, FILTER, SORT, SHOW),
      declare("version", INTEGER, FILTER, SORT, SHOW),
      declare("isLatestVersion", BOOLEAN, FILTER),
      declare("decisionRequirementsId", TEXT, FILTER, SORT, SHOW),
      declare("decisionRequirementsKey", KEY, FILTER, SORT, SHOW),
      declare("decisionRequirementsName", TEXT, FILTER, SORT, SHOW),
      declare("decisionRequirementsVersion", INTEGER, FILTER, SORT, SHOW),
      declare("tenantId", TEXT, FILTER, SORT, SHOW)),

  DECISION_REQUIREMENTS(
      "decision-requirements",
      "decisionRequirementsKey",
      Place.EVERYWHERE,
      declare("decisionRequirementsKey", KEY, FILTER, SORT, SHOW),
      declare("decisionRequirementsId", TEXT, FILTER, SORT, SHOW),
      declare("decisionRequirementsName", TEXT, FILTER, SORT, SHOW),
      declare("version", INTEGER, FILTER, SORT, SHOW),
      declare("resourceName", TEXT, FILTER, SHOW),
      declare("tenantId", TEXT, FILTER, SORT, SHOW),
      declare("xml", TEXT, DETAIL)),

  FORM(
      "forms",
      "formKey",
      Place.EVERYWHERE,
      declare("formKey", KEY, FILTER, SHOW),
      declare("formId", TEXT, FILTER, SHOW),
      declare("version", INTEGER, FILTER, SORT, SHOW),
      declare("resourceName", TEXT, FILTER),
      declare("isLatestVersion", BOOLEAN, FILTER),
      declare("tenantId", TEXT, FILTER, SHOW),
      declare("schema", TEXT, SHOW, DETAIL)),

  /// A deployed file that is neither a process nor a decision nor a form.
  RESOURCE(
      "resources",
      "resourceKey",
      Place.EVERYWHERE,
      declare("resourceKey", KEY, FILTER, SORT, SHOW),
      declare("resourceId", TEXT, FILTER, SORT, SHOW),
      declare("resourceName", TEXT, FILTER, SORT, SHOW),
      declare("version", INTEGER, FILTER, SORT, SHOW),
      declare("versionTag", TEXT, FILTER, SORT, SHOW),
      declare("tenantId", TEXT, FILTER, SORT, SHOW),
      declare("content", TEXT, DETAIL)),

  /// A flow that an instance has taken, once however often it was.
  SEQUENCE_FLOW(
      "sequence-flows",
      "sequenceFlowId",
      Place.ONE_PARTITION,
      declare("sequenceFlowId", TEXT, FILTER, SHOW),
      declare("elementId", TEXT, FILTER, SHOW),
      declare("processInstanceKey", KEY, FILTER, SHOW),
      declare("rootProcessInstanceKey", KEY, FILTER, SHOW),
      declare("processDefinitionKey", KEY, FILTER, SHOW),
      declare("processDefinitionId", TEXT, FILTER, SHOW),
      declare("tenantId", TEXT, FILTER, SHOW)),

  /// With the tenants of who began it, none if that was somebody who may use all.
  BATCH_OPERATION(
      "batch-operations",
      "batchOperationKey",
      Place.ONE_PARTITION,
      declare("batchOperationKey", KEY, FILTER, SORT, SHOW),
      choice("batchOperationType", Choices.BATCH_TYPES, FILTER, SORT, SHOW)
          .askedAs("operationType"),
      choice("state", Choices.BATCH_STATES, FILTER, SORT, SHOW),
      declare("startDate", DATE, SORT, SHOW),
      declare("endDate", DATE, SORT, SHOW),
      choice("actorType", Choices.ACTOR_TYPES, FILTER, SORT, SHOW),
      declare("actorId", TEXT, FILTER, SORT, SHOW),
      declare("tenantIds", TEXTS),
      declare("operationsTotalCount", INTEGER, SHOW),
      declare("operationsFailedCount", INTEGER, SHOW),
      declare("operationsCompletedCount", INTEGER, SHOW),
      declare("errors", JSON, SHOW)),

  BATCH_OPERATION_ITEM(
      "batch-operation-items",
      "itemKey",
      Place.ONE_PARTITION,
      declare("itemKey", KEY, FILTER, SORT, SHOW),
      declare("batchOperationKey", KEY, FILTER, SORT, SHOW),
      choice("operationType", Choices.BATCH_TYPES, FILTER, SHOW),
      choice("state", Choices.BATCH_ITEM_STATES, FILTER, SORT, SHOW),
      declare("processInstanceKey", KEY, FILTER, SORT, SHOW),
      declare("rootProcessInstanceKey", KEY, FILTER, SHOW),
      declare("processedDate", DATE, SORT, SHOW),
      declare("errorMessage", TEXT, SHOW)),

  /// A value that all processes see, or all of a tenant; canonical JSON as text.
  CLUSTER_VARIABLE(
      "cluster-variables",
      "clusterVariableKey",
      Place.EVERYWHERE,
      declare("clusterVariableKey", KEY, FILTER),
      declare("name", TEXT, FILTER, SORT, SHOW),
      declare("value", TEXT, FILTER, SORT, SHOW, CUT),
      declare("isTruncated", BOOLEAN, FILTER, SHOW),
      choice("scope", Choices.VARIABLE_SCOPES, FILTER, SORT, SHOW),
      declare("tenantId", TEXT, FILTER, SORT, SHOW)),

  /// A timer, signal or condition that an element waits for, as long as it does.
  EVENT_SUBSCRIPTION(
      "event-subscriptions",
      "eventSubscriptionKey",
      Place.ONE_PARTITION,
      declare("eventSubscriptionKey", KEY, FILTER),
      choice("waitStateType", Choices.WAIT_STATES),
      declare("details", JSON),
      declare("elementInstanceKey", KEY),
      declare("processInstanceKey", KEY)),

  /// What an active element waits for, whatever it is.
  WAIT_STATE(
      "element-instances/wait-states",
      "waitStateKey",
      Place.ONE_PARTITION,
      declare("waitStateKey", KEY, FILTER),
      declare("elementInstanceKey", KEY, FILTER, SORT, SHOW),
      declare("processInstanceKey", KEY, FILTER, SORT, SHOW),
      declare("rootProcessInstanceKey", KEY, FILTER, SORT, SHOW),
      declare("bpmnProcessId", TEXT, FILTER, SHOW),
      declare("elementId", TEXT, FILTER, SORT, SHOW),
      choice("elementType", Choices.ELEMENT_TYPES, FILTER, SHOW),
      choice("waitStateType", Choices.WAIT_STATES, FILTER),
      declare("details", JSON, SHOW),
      declare("tenantId", TEXT, FILTER, SHOW)),

  /// A value that a variable had until it was given another one. The element is the one that gave
  /// it; there is none if somebody from outside did.
  VARIABLE_VALUE(
      "variable-values",
      "variableValueKey",
      Place.ONE_PARTITION,
      declare("variableValueKey", KEY, FILTER, SORT, SHOW),
      declare("variableKey", KEY, FILTER, SORT, SHOW),
      declare("value", TEXT, FILTER, SHOW, CUT),
      declare("isTruncated", BOOLEAN, FILTER, SHOW),
      declare("replacedDate", DATE, FILTER, SORT, SHOW),
      declare("elementId", TEXT, FILTER, SORT, SHOW),
      declare("processInstanceKey", KEY, FILTER, SORT, SHOW),
      declare("rootProcessInstanceKey", KEY, FILTER, SHOW),
      declare("tenantId", TEXT, FILTER, SORT, SHOW));

  /// On how many partitions one and the same is found.
  private enum Place {
    ONE_PARTITION,
    EVERYWHERE
  }

  private final String path;
  private final boolean isEverywhere;
  private final List<Field> fields;
  private final Field key;
  private final Map<String, Field> byName = new LinkedHashMap<>();

  Entity(String path, String key, Place place, FieldDeclaration... declarations) {
    this.path = path;
    this.isEverywhere = place == Place.EVERYWHERE;
    var all = new Field[declarations.length];
    for (int i = 0; i < all.length; i++) {
      all[i] = declarations[i].at(i);
      byName.put(all[i].name(), all[i]);
    }
    this.fields = List.of(all);
    this.key = field(key);
  }

  /// Its name in addresses of the REST API, in the plural.
  public String path() {
    return path;
  }

  /// Whether every partition has all of them, so that one is enough to ask: what was deployed.
  public boolean isEverywhere() {
    return isEverywhere;
  }

  /// All fields; a [Hit] has its values in this order.
  public List<Field> fields() {
    return fields;
  }

  /// By which one is asked for by itself.
  public Field key() {
    return key;
  }

  /// The field of this name in items.
  ///
  /// @throws IllegalArgumentException if there is none
  public Field field(String name) {
    Field field = byName.get(name);
    if (field == null) {
      throw new IllegalArgumentException(
          "Expected a field of %s, but it is '%s'".formatted(path, name));
    }
    return field;
  }
}
