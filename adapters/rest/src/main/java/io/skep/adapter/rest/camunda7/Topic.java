package io.skep.adapter.rest.camunda7;

import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.Tenants;
import io.skep.api.camunda7.TypeVariables;
import io.skep.domain.engine.kernel.permission.OnlyProcesses;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.search.Order;
import io.skep.domain.view.Entity;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.http.Problem;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.JobSelection;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One topic of a fetch request, as the activation of a job type.
///
/// @param wantsVariables false for an empty list of variables, which an activation cannot express
/// @param wantsProperties whether the job's headers are returned as `extensionProperties`
/// @param criteria `null` if the engine can choose the jobs by itself
record Topic(
    ActivateJobs activation,
    boolean wantsVariables,
    boolean deserializes,
    boolean wantsProperties,
    JobSelection.@Nullable Criteria criteria) {

  private static final List<Order> USUAL_ORDER =
      List.of(new Order(JobFields.PRIORITY, true), new Order(JobFields.CREATION_TIME, false));

  /// @param orders empty for the order of the engine
  /// @throws Problem 400 for a filter that is not supported, 403 for a tenant of others
  static Topic read(
      Request request,
      JsonBody topic,
      String worker,
      int maxTasks,
      int maxBytes,
      List<Order> orders) {
    List<String> names = topic.texts("variables");
    boolean wantsVariables = !topic.has("variables") || !names.isEmpty();
    var activation =
        new ActivateJobs(
            topic.neededText("topicName"),
            worker,
            ExternalTasks.duration(topic, "lockDuration"),
            maxTasks,
            wantsVariables ? TypedValueWriter.withTypes(names) : List.of(TypeVariables.SUFFIX),
            tenants(request, topic),
            maxBytes,
            processes(request, topic),
            false,
            false);
    var filters = new Filters(topic);
    if (!topic.text("businessKey", "").isEmpty())
      filters.text("businessKey", JobFields.BUSINESS_ID);
    if (!topic.text("processDefinitionId", "").isEmpty())
      filters.key("processDefinitionId", JobFields.PROCESS_DEFINITION_KEY);
    filters.anyKey("processDefinitionIdIn", JobFields.PROCESS_DEFINITION_KEY);
    filters.anyVariable("processVariables", JobFields.PROCESS_INSTANCE_KEY);
    Condition tagged = versionTag(topic);
    if (tagged != null) filters.add(tagged);
    // The engine's own order is the same within a partition, and also works with a job limit.
    boolean isOldestFirst = orders.contains(USUAL_ORDER.getLast());
    var read =
        new Topic(
            activation,
            wantsVariables,
            topic.bool("deserializeValues", false),
            topic.bool("includeExtensionProperties", false),
            filters.size() == 0 && orders.isEmpty()
                ? null
                : new JobSelection.Criteria(
                    filters.condition(),
                    orders.isEmpty() ? USUAL_ORDER : orders,
                    isOldestFirst && filters.size() == 0));
    Dtos.refuseUnread(topic);
    return read;
  }

  /// Null without that filter. Camunda 7 reads the tag as a pattern.
  private static @Nullable Condition versionTag(JsonBody topic) {
    if (topic.text("processDefinitionVersionTag", "").isEmpty()) return null;
    var ofInstance = new Filters(topic);
    ofInstance.like(
        "processDefinitionVersionTag", ProcessInstanceFields.PROCESS_DEFINITION_VERSION_TAG);
    return new Condition.Related(
        Entity.PROCESS_INSTANCE,
        ProcessInstanceFields.PROCESS_INSTANCE_KEY,
        JobFields.PROCESS_INSTANCE_KEY,
        ofInstance.condition());
  }

  /// False if the filters and the caller's permissions leave no process.
  boolean canHaveJobs() {
    OnlyProcesses processes = activation.processes();
    return !activation.tenantIds().isEmpty() && (processes == null || !processes.ids().isEmpty());
  }

  private static List<String> tenants(Request request, JsonBody topic) {
    var named = new ArrayList<>(topic.texts("tenantIdIn"));
    if (topic.bool("withoutTenantId", false)) named.add(io.skep.domain.engine.Tenants.DEFAULT);
    if (!named.isEmpty())
      return named.stream()
          .map(each -> Tenants.of(request, Dtos.checked(request, each)))
          .distinct()
          .toList();
    TenantScope scope = request.tenants();
    if (scope.problemOfAssigned() == null) return scope.assigned();
    throw Problem.invalid(
        "Expected tenantIdIn or withoutTenantId in each topic, because the caller may use all tenants, but neither is set");
  }

  private static @Nullable OnlyProcesses processes(Request request, JsonBody topic) {
    OnlyProcesses processes = OnlyProcesses.updatedBy(request.tenants().grants());
    String one = topic.text("processDefinitionKey", "");
    if (!one.isEmpty()) processes = among(processes, List.of(one));
    List<String> some = topic.texts("processDefinitionKeyIn");
    return some.isEmpty() ? processes : among(processes, some.stream().distinct().toList());
  }

  private static OnlyProcesses among(@Nullable OnlyProcesses processes, List<String> ids) {
    return processes == null ? OnlyProcesses.of(ids) : processes.among(ids);
  }
}
