package io.skep.adapter.rest.camunda7;

import static io.skep.domain.view.ProcessInstanceFields.BUSINESS_ID;
import static io.skep.domain.view.ProcessInstanceFields.HAS_INCIDENT;
import static io.skep.domain.view.ProcessInstanceFields.PARENT_PROCESS_INSTANCE_KEY;
import static io.skep.domain.view.ProcessInstanceFields.PROCESS_DEFINITION_ID;
import static io.skep.domain.view.ProcessInstanceFields.PROCESS_DEFINITION_KEY;
import static io.skep.domain.view.ProcessInstanceFields.PROCESS_INSTANCE_KEY;
import static io.skep.domain.view.ProcessInstanceFields.STATE;
import static io.skep.domain.view.ProcessInstanceFields.TENANT_ID;
import static io.skep.domain.view.value.ProcessInstanceState.ACTIVE;
import static io.skep.domain.view.value.ProcessInstanceState.SUSPENDED;

import io.skep.adapter.rest.http.Request;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import java.util.List;
import java.util.Map;

/// The filters and orders of a query for running process instances.
final class InstanceQuery {
  private static final Map<String, Field> SORTABLE =
      Map.of(
          "instanceId", PROCESS_INSTANCE_KEY,
          "definitionKey", PROCESS_DEFINITION_ID,
          "businessKey", BUSINESS_ID,
          "tenantId", TENANT_ID);

  private InstanceQuery() {}

  /// Reads a query, and waits for the instances that it names.
  ///
  /// @throws io.skep.http.Problem 400 if a filter or an order is malformed or not supported
  static Filters read(Request request, NextWaitStates waitStates) {
    Filters query = Filters.of(request);
    query.add(STATE.in(List.of(ACTIVE, SUSPENDED)));
    query.anyKey("processInstanceIds", PROCESS_INSTANCE_KEY);
    query.text("businessKey", BUSINESS_ID);
    query.like("businessKeyLike", BUSINESS_ID);
    query.key("processDefinitionId", PROCESS_DEFINITION_KEY);
    query.texts("processDefinitionKey", PROCESS_DEFINITION_ID);
    query.key("superProcessInstance", PARENT_PROCESS_INSTANCE_KEY);
    query.flag("rootProcessInstances", PARENT_PROCESS_INSTANCE_KEY.exists(false));
    query.flag("active", STATE.equalTo(ACTIVE));
    query.flag("suspended", STATE.equalTo(SUSPENDED));
    query.flag("withIncident", HAS_INCIDENT.equalTo(true));
    query.tenants(TENANT_ID);
    query.variables("variables", PROCESS_INSTANCE_KEY);
    List<String> activities = query.list("activityIdIn");
    if (!activities.isEmpty())
      query.add(
          new Condition.Related(
              Entity.ELEMENT_INSTANCE,
              ElementInstanceFields.PROCESS_INSTANCE_KEY,
              PROCESS_INSTANCE_KEY,
              Condition.all(
                  ElementInstanceFields.ELEMENT_ID.in(activities),
                  ElementInstanceFields.END_DATE.exists(false))));
    Filters sorted = query.sortedBy(SORTABLE);
    String businessKey = query.value("businessKey");
    waitStates.await(
        request,
        query.list("processInstanceIds"),
        businessKey == null ? List.of() : List.of(businessKey));
    return sorted;
  }
}
