package io.skep.adapter.rest.v1;

import io.skep.domain.view.DecisionDefinitionFields;
import io.skep.domain.view.DecisionInstanceFields;
import io.skep.domain.view.DecisionRequirementsFields;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Use;
import io.skep.domain.view.value.ProcessInstanceState;
import io.skep.port.in.access.Operation;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The objects of Operate's API: which entity each is, and what it calls the fields.
@SuppressWarnings("ImmutableEnumChecker") // the lists cannot be changed
enum OperateObject {
  PROCESS_DEFINITION(
      "process-definitions",
      Entity.PROCESS_DEFINITION,
      Operation.SEARCH_PROCESSES,
      Operation.READ_PROCESS,
      of("key", ProcessDefinitionFields.PROCESS_DEFINITION_KEY),
      of("name", ProcessDefinitionFields.NAME),
      of("version", ProcessDefinitionFields.VERSION),
      of("versionTag", ProcessDefinitionFields.VERSION_TAG),
      of("bpmnProcessId", ProcessDefinitionFields.PROCESS_DEFINITION_ID),
      of("tenantId", ProcessDefinitionFields.TENANT_ID)),
  PROCESS_INSTANCE(
      "process-instances",
      Entity.PROCESS_INSTANCE,
      Operation.SEARCH_INSTANCES,
      Operation.READ_INSTANCE,
      of("key", ProcessInstanceFields.PROCESS_INSTANCE_KEY),
      of("processVersion", ProcessInstanceFields.PROCESS_DEFINITION_VERSION),
      of("processVersionTag", ProcessInstanceFields.PROCESS_DEFINITION_VERSION_TAG),
      of("bpmnProcessId", ProcessInstanceFields.PROCESS_DEFINITION_ID),
      of("parentKey", ProcessInstanceFields.PARENT_PROCESS_INSTANCE_KEY),
      of("parentFlowNodeInstanceKey", ProcessInstanceFields.PARENT_ELEMENT_INSTANCE_KEY),
      of("startDate", ProcessInstanceFields.START_DATE),
      of("endDate", ProcessInstanceFields.END_DATE),
      of("state", ProcessInstanceFields.STATE),
      of("incident", ProcessInstanceFields.HAS_INCIDENT),
      of("processDefinitionKey", ProcessInstanceFields.PROCESS_DEFINITION_KEY),
      of("tenantId", ProcessInstanceFields.TENANT_ID)),
  FLOW_NODE_INSTANCE(
      "flownode-instances",
      Entity.ELEMENT_INSTANCE,
      Operation.SEARCH_INSTANCES,
      Operation.READ_INSTANCE,
      of("key", ElementInstanceFields.ELEMENT_INSTANCE_KEY),
      of("processInstanceKey", ElementInstanceFields.PROCESS_INSTANCE_KEY),
      of("processDefinitionKey", ElementInstanceFields.PROCESS_DEFINITION_KEY),
      of("startDate", ElementInstanceFields.START_DATE),
      of("endDate", ElementInstanceFields.END_DATE),
      of("flowNodeId", ElementInstanceFields.ELEMENT_ID),
      of("flowNodeName", ElementInstanceFields.ELEMENT_NAME),
      of("incidentKey", ElementInstanceFields.INCIDENT_KEY),
      of("type", ElementInstanceFields.TYPE),
      of("state", ElementInstanceFields.STATE),
      of("incident", ElementInstanceFields.HAS_INCIDENT),
      of("tenantId", ElementInstanceFields.TENANT_ID)),
  INCIDENT(
      "incidents",
      Entity.INCIDENT,
      Operation.SEARCH_INSTANCES,
      Operation.READ_INSTANCE,
      of("key", IncidentFields.INCIDENT_KEY),
      of("processDefinitionKey", IncidentFields.PROCESS_DEFINITION_KEY),
      of("processInstanceKey", IncidentFields.PROCESS_INSTANCE_KEY),
      of("type", IncidentFields.ERROR_TYPE),
      of("message", IncidentFields.ERROR_MESSAGE),
      of("creationTime", IncidentFields.CREATION_TIME),
      of("state", IncidentFields.STATE),
      of("jobKey", IncidentFields.JOB_KEY),
      of("tenantId", IncidentFields.TENANT_ID)),
  VARIABLE(
      "variables",
      Entity.VARIABLE,
      Operation.SEARCH_INSTANCES,
      Operation.READ_INSTANCE,
      of("key", VariableFields.VARIABLE_KEY),
      of("processInstanceKey", VariableFields.PROCESS_INSTANCE_KEY),
      of("scopeKey", VariableFields.SCOPE_KEY),
      of("name", VariableFields.NAME),
      of("value", VariableFields.VALUE),
      of("truncated", VariableFields.IS_TRUNCATED),
      of("tenantId", VariableFields.TENANT_ID)),
  DECISION_DEFINITION(
      "decision-definitions",
      Entity.DECISION_DEFINITION,
      Operation.SEARCH_DECISIONS,
      Operation.READ_DECISION,
      asText("id", DecisionDefinitionFields.DECISION_DEFINITION_KEY),
      of("key", DecisionDefinitionFields.DECISION_DEFINITION_KEY),
      of("decisionId", DecisionDefinitionFields.DECISION_DEFINITION_ID),
      of("name", DecisionDefinitionFields.NAME),
      of("version", DecisionDefinitionFields.VERSION),
      of("decisionRequirementsId", DecisionDefinitionFields.DECISION_REQUIREMENTS_ID),
      of("decisionRequirementsKey", DecisionDefinitionFields.DECISION_REQUIREMENTS_KEY),
      of("decisionRequirementsName", DecisionDefinitionFields.DECISION_REQUIREMENTS_NAME),
      of("decisionRequirementsVersion", DecisionDefinitionFields.DECISION_REQUIREMENTS_VERSION),
      of("tenantId", DecisionDefinitionFields.TENANT_ID)),
  DECISION_REQUIREMENTS(
      "drd",
      Entity.DECISION_REQUIREMENTS,
      Operation.SEARCH_DECISION_REQUIREMENTS,
      Operation.READ_DECISION_REQUIREMENTS,
      asText("id", DecisionRequirementsFields.DECISION_REQUIREMENTS_KEY),
      of("key", DecisionRequirementsFields.DECISION_REQUIREMENTS_KEY),
      of("decisionRequirementsId", DecisionRequirementsFields.DECISION_REQUIREMENTS_ID),
      of("name", DecisionRequirementsFields.DECISION_REQUIREMENTS_NAME),
      of("version", DecisionRequirementsFields.VERSION),
      of("resourceName", DecisionRequirementsFields.RESOURCE_NAME),
      of("tenantId", DecisionRequirementsFields.TENANT_ID)),
  DECISION_INSTANCE(
      "decision-instances",
      Entity.DECISION_INSTANCE,
      Operation.SEARCH_DECISION_INSTANCES,
      Operation.READ_DECISION_INSTANCE,
      of("id", DecisionInstanceFields.DECISION_EVALUATION_INSTANCE_KEY),
      of("key", DecisionInstanceFields.DECISION_EVALUATION_KEY),
      of("state", DecisionInstanceFields.STATE),
      of("evaluationDate", DecisionInstanceFields.EVALUATION_DATE),
      of("evaluationFailure", DecisionInstanceFields.EVALUATION_FAILURE),
      of("processDefinitionKey", DecisionInstanceFields.PROCESS_DEFINITION_KEY),
      of("processInstanceKey", DecisionInstanceFields.PROCESS_INSTANCE_KEY),
      of("decisionId", DecisionInstanceFields.DECISION_DEFINITION_ID),
      asText("decisionDefinitionId", DecisionInstanceFields.DECISION_DEFINITION_KEY),
      of("decisionName", DecisionInstanceFields.DECISION_DEFINITION_NAME),
      of("decisionVersion", DecisionInstanceFields.DECISION_DEFINITION_VERSION),
      of("decisionType", DecisionInstanceFields.DECISION_DEFINITION_TYPE),
      of("result", DecisionInstanceFields.RESULT),
      of("tenantId", DecisionInstanceFields.TENANT_ID));

  /// @param isText whether it is written as a text, though it is a key
  record Property(String name, Field field, boolean isText) {
    /// Operate's word for a value of a choice. It knows no suspension.
    String word(String choice) {
      if (!field.equals(ProcessInstanceFields.STATE)) return choice;
      return switch (ProcessInstanceState.valueOf(choice)) {
        case ACTIVE, SUSPENDED -> "ACTIVE";
        case COMPLETED -> "COMPLETED";
        case TERMINATED -> "CANCELED";
      };
    }
  }

  final String path;
  final Entity entity;
  final Operation search;
  final Operation read;
  final List<Property> properties;

  OperateObject(
      String path, Entity entity, Operation search, Operation read, Property... properties) {
    this.path = path;
    this.entity = entity;
    this.search = search;
    this.read = read;
    this.properties = List.of(properties);
  }

  private static Property of(String name, Field field) {
    return new Property(name, field, false);
  }

  private static Property asText(String name, Field field) {
    return new Property(name, field, true);
  }

  /// The property that a filter or an order names; `null` if there is none for this use.
  @Nullable Property property(String name, Use use) {
    String own =
        this == PROCESS_INSTANCE && name.equals("parentProcessInstanceKey") ? "parentKey" : name;
    return properties.stream()
        .filter(each -> each.name.equals(own) && each.field.is(use))
        .findFirst()
        .orElse(null);
  }

  /// Those with a use, for messages.
  String names(Use use) {
    return properties.stream()
        .filter(each -> each.field.is(use))
        .map(Property::name)
        .collect(Collectors.joining(", "));
  }
}
