package io.skep.gateway.notification;

import static io.skep.gateway.notification.Notification.date;
import static io.skep.gateway.notification.Notification.number;
import static io.skep.gateway.notification.Notification.text;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.toSet;

import io.skep.domain.access.MaskedVariables;
import io.skep.domain.engine.admin.notification.Notifications;
import io.skep.domain.json.JsonObject;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.TaskFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.IncidentErrorType;
import io.skep.domain.view.value.IncidentState;
import io.skep.domain.view.value.UserTaskState;
import io.skep.gateway.statistics.TargetTimes;
import io.skep.port.in.TenantScope;
import io.skep.port.in.notification.NotificationEvent;
import io.skep.port.in.notification.NotificationSettings;
import io.skep.port.in.query.InstanceStatistics;
import io.skep.port.in.query.InstanceStatistics.IncidentGroup;
import io.skep.port.in.query.Queries;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Finds the events of a period in the history. A notification shows what the console shows a user
/// of one tenant who may read all processes but no masked values.
final class EventSearches {
  private static final List<Field> OF_TASK =
      List.of(
          TaskFields.USER_TASK_KEY,
          TaskFields.NAME,
          TaskFields.SUMMARY,
          TaskFields.ASSIGNEE,
          TaskFields.CANDIDATE_GROUPS,
          TaskFields.CANDIDATE_USERS,
          TaskFields.DUE_DATE,
          TaskFields.PRIORITY,
          TaskFields.ELEMENT_ID,
          TaskFields.PROCESS_DEFINITION_ID,
          TaskFields.PROCESS_NAME,
          TaskFields.PROCESS_INSTANCE_KEY,
          TaskFields.BUSINESS_ID);

  private static final List<Field> OF_INSTANCE =
      List.of(
          ProcessInstanceFields.PROCESS_INSTANCE_KEY,
          ProcessInstanceFields.BUSINESS_ID,
          ProcessInstanceFields.PROCESS_DEFINITION_ID,
          ProcessInstanceFields.PROCESS_DEFINITION_NAME,
          ProcessInstanceFields.PROCESS_DEFINITION_VERSION,
          ProcessInstanceFields.START_DATE);

  private final NotificationSettings settings;
  private final Queries queries;
  private final InstanceStatistics statistics;

  @Inject
  EventSearches(NotificationSettings settings, Queries queries, InstanceStatistics statistics) {
    this.settings = settings;
    this.queries = queries;
    this.statistics = statistics;
  }

  /// Blocks until all partitions have answered, and throws if one does not.
  ///
  /// @return `null` if nothing has happened in the period. The count is 0 if there were incidents,
  ///   but no new group
  @Nullable Notification find(NotificationEvent event, String tenantId, Period period) {
    TenantScope scope = new TenantScope(true, List.of(tenantId)).masking(settings.masked());
    return switch (event) {
      case TASK_ASSIGNED -> tasks(scope, assignedIn(period));
      case TASK_OVERDUE -> tasks(scope, overdueIn(period));
      case INSTANCE_LATE -> lateInstances(scope, period);
      case NEW_INCIDENT_GROUP -> incidentGroups(scope, period);
    };
  }

  /// While listeners decide on an assignment, the history already shows the proposed assignee.
  private static Condition assignedIn(Period period) {
    return Condition.all(
        period.contains(TaskFields.ASSIGNMENT_DATE),
        TaskFields.STATE.compare(Operator.NOT_EQUAL, UserTaskState.ASSIGNING));
  }

  /// A due date can be in the past when its task is created.
  private static Condition overdueIn(Period period) {
    Condition byDueDate =
        Condition.all(
            TaskFields.OVERDUE_DATE.exists(false),
            TaskFields.STATE.compare(Operator.NOT_EQUAL, UserTaskState.CREATING),
            TaskFields.DUE_DATE.exists(true),
            period.hasLatestOf(List.of(TaskFields.DUE_DATE, TaskFields.CREATION_DATE)));
    return new Condition.Any(List.of(period.contains(TaskFields.OVERDUE_DATE), byDueDate));
  }

  private @Nullable Notification tasks(TenantScope scope, Condition hasEvent) {
    Condition condition =
        Condition.all(
            TaskFields.isOpen(),
            hasEvent,
            isOfOtherProcess(TaskFields.PROCESS_DEFINITION_ID),
            Condition.compare(TaskFields.TAGS, Operator.NOT_EQUAL, Notifications.TAG));
    return list(scope, Entity.TASK, condition, task -> Notification.item(task, OF_TASK).build());
  }

  private @Nullable Notification lateInstances(TenantScope scope, Period period) {
    TargetTimes targets = await(TargetTimes.read(queries, scope));
    if (targets.isEmpty()) return null;
    Condition condition =
        Condition.all(
            targets.passedBetween(period.fromMs(), period.untilMs()),
            isOfOtherProcess(ProcessInstanceFields.PROCESS_DEFINITION_ID),
            Condition.compare(ProcessInstanceFields.TAGS, Operator.NOT_EQUAL, Notifications.TAG));
    return list(scope, Entity.PROCESS_INSTANCE, condition, instance -> itemOf(instance, targets));
  }

  private static JsonObject itemOf(Hit instance, TargetTimes targets) {
    long version = requireNonNull(ProcessInstanceFields.PROCESS_DEFINITION_KEY.of(instance));
    return Notification.item(instance, OF_INSTANCE)
        .append("targetTime", text(Duration.ofMillis(targets.targetTimeMs(version)).toString()))
        .build();
  }

  /// A group is new if its oldest active incident is from the period. Further incidents of an older
  /// group move the mark too, or the group would be new again once its first ones are resolved.
  private @Nullable Notification incidentGroups(TenantScope scope, Period period) {
    Condition recent =
        Condition.all(
            IncidentFields.STATE.equalTo(IncidentState.ACTIVE),
            period.hasLatestOf(List.of(IncidentFields.CREATION_TIME)));
    if (search(scope, Entity.INCIDENT, recent, 1).hits().isEmpty()) return null;
    var tagged =
        new Condition.Related(
            Entity.PROCESS_INSTANCE,
            ProcessInstanceFields.PROCESS_INSTANCE_KEY,
            IncidentFields.PROCESS_INSTANCE_KEY,
            Condition.all(
                ProcessInstanceFields.END_DATE.exists(false),
                Condition.compare(ProcessInstanceFields.TAGS, Operator.EQUAL, Notifications.TAG)));
    Condition filter =
        Condition.all(
            period.endsAfter(IncidentFields.CREATION_TIME),
            isOfOtherProcess(IncidentFields.PROCESS_DEFINITION_ID),
            new Condition.Unrelated(tagged));
    // The masks would merge all faults with hidden messages at an element into one group.
    List<IncidentGroup> begun =
        await(statistics.incidentGroups(scope.masking(MaskedVariables.NONE), filter)).stream()
            .filter(group -> requireNonNullElse(group.firstMs(), 0L) >= period.fromMs())
            .toList();
    List<IncidentGroup> shown =
        begun.isEmpty() || scope.masked().isEmpty()
            ? begun
            : masked(begun, await(statistics.incidentGroups(scope, Condition.all(recent, filter))));
    return new Notification(shown.size(), shown.stream().map(EventSearches::itemOf).toList());
  }

  /// The masked form of new groups. One whose messages are hidden is shown as the group of all
  /// hidden messages at its element, because its own cause and ID depend on masked values.
  ///
  /// @param recent the groups of the period's incidents, with masks
  private static List<IncidentGroup> masked(List<IncidentGroup> begun, List<IncidentGroup> recent) {
    Set<Fault> visible = recent.stream().map(Fault::of).collect(toSet());
    Set<Fault> faults =
        begun.stream()
            .map(Fault::of)
            .map(fault -> visible.contains(fault) ? fault : fault.hidden())
            .collect(toSet());
    return recent.stream().filter(group -> faults.contains(Fault.of(group))).toList();
  }

  /// What identifies an incident group within a tenant.
  private record Fault(String processId, String elementId, IncidentErrorType type, String cause) {
    static Fault of(IncidentGroup group) {
      return new Fault(group.processId(), group.elementId(), group.errorType(), group.cause());
    }

    Fault hidden() {
      return new Fault(processId, elementId, type, MaskedVariables.MASKED_MESSAGE);
    }
  }

  private static JsonObject itemOf(IncidentGroup group) {
    return new JsonObject.Builder()
        .append("groupId", text(group.id()))
        .append("errorCause", text(group.cause()))
        .append("errorType", text(group.errorType().name()))
        .append("processDefinitionId", text(group.processId()))
        .append("processDefinitionName", text(group.processName()))
        .append("elementId", text(group.elementId()))
        .append("elementName", text(group.elementName()))
        .append("incidentCount", number(group.incidents()))
        .append("firstOccurrence", date(group.firstMs()))
        .build();
  }

  /// Excludes the notifying processes. Their instances lack the tag if a user has started them.
  private Condition isOfOtherProcess(TypedField<String> processId) {
    return Condition.compare(processId, Operator.NOT_IN, settings.processIds().values().toArray());
  }

  private @Nullable Notification list(
      TenantScope scope, Entity entity, Condition condition, Function<Hit, JsonObject> item) {
    Hits page = search(scope, entity, condition, Notification.MAX_ITEMS);
    if (page.hits().isEmpty()) return null;
    long count = page.total();
    if (page.isTotalOpen()) {
      var tally = new Tally(entity, condition, List.of(requireNonNull(entity.tenantField())), null);
      long all = await(queries.count(scope, tally)).stream().mapToLong(Tally.Group::count).sum();
      count = Math.max(count, all);
    }
    return new Notification(count, page.hits().stream().map(item).toList());
  }

  private Hits search(TenantScope scope, Entity entity, Condition condition, int limit) {
    return await(
        queries.search(scope, new Search(entity, condition, List.of(), Page.first(limit), false)));
  }

  private static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }
}
