package io.skep.camunda7.services;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.model.CorrelateMessageRequest;
import io.skep.api.model.CreateProcessInstanceRequest;
import io.skep.api.model.ProcessDefinition;
import io.skep.api.model.ProcessInstance;
import io.skep.api.model.UpdateTaskRequest;
import io.skep.api.model.UserTask;
import io.skep.camunda7.model.ProcessTraits;
import io.skep.spring.transaction.Command;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// What a command can change. It does not hold the command's variables, and makes the requests that
/// it needs when it is first asked.
final class Change {
  /// An unknown command has the effect [#PROGRESS].
  enum Effect {
    START,
    VARIABLES,
    /// Only the attributes in [#taskAttributes].
    TASK,
    SUSPENSION,
    /// Users, groups and the like, but no instance.
    IDENTITY,
    /// Anything in the instance, in its callers and in those that it calls.
    PROGRESS
  }

  private static final Pattern TASK = Pattern.compile("/v2/user-tasks/(\\d+)(/assign\\w+)?(/.*)?");
  private static final Pattern IDENTITY =
      Pattern.compile("/v2/(users|groups|roles|tenants|authorizations|mapping-rules)(/.*)?");

  final String description;
  final @Nullable String instanceId;
  final @Nullable String businessId;
  final boolean hasCorrelationKey;
  final Set<String> taskAttributes = new HashSet<>();

  private final Cluster cluster;
  private final String path;
  private final Effect direct;
  private final @Nullable String taskKey;
  private @Nullable Supplier<@Nullable JsonNode> definitionLookup;
  private @Nullable ProcessDefinition definition;
  private @Nullable UserTask task;
  private @Nullable ProcessInstance instance;

  /// @param startedId the ID of the instance that the command starts, if it is a start
  Change(Cluster cluster, Command command, @Nullable String startedId) {
    this.cluster = cluster;
    description = command.toString();
    path = command.path();
    instanceId = startedId != null ? startedId : command.instanceId();
    businessId = command.businessId();
    hasCorrelationKey =
        instanceId == null && new CorrelateMessageRequest(command.body()).hasCorrelationKey();
    Matcher ofTask = TASK.matcher(path);
    boolean isOfTask = ofTask.matches();
    taskKey = isOfTask ? ofTask.group(1) : null;
    if (startedId != null) {
      direct = Effect.START;
      var start = new CreateProcessInstanceRequest(command.body());
      if (start.startInstructions().isEmpty())
        definitionLookup =
            lookup(start.processDefinitionKey(), start.processDefinitionId(), start.tenantId());
    } else if (isOfTask && ofTask.group(3) == null) {
      direct = Effect.TASK;
      if (ofTask.group(2) != null) taskAttributes.add("assignee");
      new UpdateTaskRequest(command.body())
          .changeset()
          .json()
          .fieldNames()
          .forEachRemaining(taskAttributes::add);
    } else if (path.matches("/v2/element-instances/[^/]+/variables")) direct = Effect.VARIABLES;
    else if (path.matches("/v2/process-instances/[^/]+/suspension")) direct = Effect.SUSPENSION;
    else direct = IDENTITY.matcher(path).matches() ? Effect.IDENTITY : Effect.PROGRESS;
  }

  private @Nullable Supplier<@Nullable JsonNode> lookup(
      String key, String processId, String tenantId) {
    if (!key.isEmpty()) return () -> cluster.get("process-definitions", key);
    if (processId.isEmpty()) return null;
    String tenant = cluster.tenantOr(tenantId.isEmpty() ? null : tenantId);
    return () ->
        cluster.first(
            "process-definitions",
            Map.of("processDefinitionId", processId, "tenantId", tenant, "isLatestVersion", true));
  }

  /// Returns the process that the command starts at its start event, if that is known.
  private @Nullable ProcessDefinition definition() {
    JsonNode found = definition != null || definitionLookup == null ? null : definitionLookup.get();
    if (found != null) definition = new ProcessDefinition(found);
    return definition;
  }

  private @Nullable UserTask task() {
    JsonNode found = task != null || taskKey == null ? null : cluster.get("user-tasks", taskKey);
    if (found != null) task = new UserTask(found);
    return task;
  }

  /// Returns the instance that the command addresses, or null if it names none that exists.
  @Nullable ProcessInstance instance() {
    if (instance != null) return instance;
    UserTask own = task();
    String id = own != null ? own.processInstanceKey() : instanceId;
    if (id != null) instance = cluster.instanceAround(id);
    return instance;
  }

  /// Returns the running instances with the command's business key.
  List<ProcessInstance> withBusinessId() {
    return new CallTrees(cluster, Read.of("", true, null, businessId, any -> true)).named();
  }

  /// Returns whether the command's process is known and has this property.
  boolean processIs(Predicate<ProcessTraits> property) {
    ProcessDefinition started = definition();
    if (started != null)
      return property.test(
          cluster.models.of(started.processDefinitionKey(), started.processDefinitionId()));
    ProcessInstance own = instance();
    return own != null && property.test(cluster.models.of(own));
  }

  /// A conditional event or a listener lets a small change have any effect.
  Effect effect() {
    boolean triggers = false;
    if (direct == Effect.VARIABLES) triggers = processIs(each -> !each.conditions().isEmpty());
    UserTask own = direct == Effect.TASK ? task() : null;
    if (own != null) triggers = processIs(each -> each.hasChangeListener(own.elementId()));
    return triggers ? Effect.PROGRESS : direct;
  }

  boolean movesInstances() {
    return direct == Effect.START || effect() == Effect.PROGRESS;
  }

  /// Returns whether it moves no instance, other than by starting a process with this trait.
  boolean movesNoneBut(Predicate<ProcessTraits> trait) {
    return effect() == Effect.START ? processIs(trait) : !movesInstances();
  }

  /// Returns whether the command names a task or an element, and not its instance.
  boolean addressesPart() {
    return instanceId == null
        ? path.startsWith("/v2/user-tasks/")
        : path.matches("/v2/(user-tasks|element-instances)/.*") && path.contains(instanceId);
  }

  /// Returns whether the command names its instances by an ID, a key or a business key.
  boolean isAddressed() {
    if (path.startsWith("/v2/signals/")) return false;
    return instanceId != null || addressesPart() || (businessId != null && !hasCorrelationKey);
  }

  /// Returns whether the change can reach an instance of this process that it does not name.
  boolean canReach(ProcessTraits other) {
    if (direct == Effect.IDENTITY) return false;
    if (isAddressed()) return !other.signals().isEmpty() && throwsSignals();
    if (path.startsWith("/v2/signals/")) return !other.signals().isEmpty();
    return !path.startsWith("/v2/messages/") || other.hasMessages();
  }

  /// This is true if the process is unknown, as that of a start by a message is.
  boolean throwsSignals() {
    return movesInstances() && !processIs(each -> !each.throwsSignals());
  }

  /// Returns the only process whose instances can change, or null if there may be several.
  @Nullable String onlyProcess() {
    if (!isAddressed() || path.startsWith("/v2/messages/")) return null;
    if (!processIs(each -> !each.callsProcesses() && !each.throwsSignals())) return null;
    ProcessDefinition started = definition();
    if (started != null) return started.processDefinitionId();
    ProcessInstance own = instance();
    return own == null || own.hasParentProcessInstanceKey() ? null : own.processDefinitionId();
  }
}
