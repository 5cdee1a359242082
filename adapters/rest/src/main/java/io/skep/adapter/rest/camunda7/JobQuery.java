package io.skep.adapter.rest.camunda7;

import static java.util.Comparator.comparing;
import static java.util.Comparator.nullsFirst;
import static java.util.Objects.requireNonNull;

import io.skep.adapter.rest.camunda7.JobItem.Shared;
import io.skep.adapter.rest.http.Request;
import io.skep.domain.search.Order;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.TimerFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.value.ProcessInstanceState;
import io.skep.port.in.query.Queries;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A query of `/job`. A search sorts and counts timers. Other jobs come from several searches, and
/// are merged here.
record JobQuery(Request request, Queries queries) {
  private static final Map<String, Field> SORTABLE =
      Map.of(
          "jobId", TimerFields.TIMER_KEY,
          "jobDueDate", TimerFields.DUE_DATE,
          "executionId", TimerFields.ELEMENT_INSTANCE_KEY,
          "processInstanceId", TimerFields.PROCESS_INSTANCE_KEY,
          "processDefinitionKey", TimerFields.PROCESS_DEFINITION_ID,
          "tenantId", TimerFields.TENANT_ID);

  /// The IDs of the instances that the query names, if any.
  List<String> instanceIds() {
    return filters(Entity.TIMER).values("processInstanceId", "processInstanceIds");
  }

  List<JobItem> page() {
    Filters timers = filters(Entity.TIMER);
    if (timers.flag("timers"))
      return listing(Entity.TIMER).page(request, timers).stream()
          .map(hit -> new JobItem(Entity.TIMER, hit))
          .toList();
    Comparator<JobItem> order = (_, _) -> 0;
    for (Order each : timers.orders()) {
      Comparator<JobItem> ascending = ascending(each.field().name());
      order = order.thenComparing(each.isDescending() ? ascending.reversed() : ascending);
    }
    List<JobItem> all = all();
    all.sort(order.thenComparing(ascending("timerKey")));
    return Listing.pageOf(request, all);
  }

  long count() {
    Filters timers = filters(Entity.TIMER);
    return timers.flag("timers") ? listing(Entity.TIMER).total(request, timers) : all().size();
  }

  private List<JobItem> all() {
    var all = new ArrayList<JobItem>();
    for (Entity kind : JobItem.KINDS)
      for (Hit each : listing(kind).all(request, filters(kind).condition()))
        all.add(new JobItem(kind, each));
    all.removeIf(each -> !each.isListed());
    return all;
  }

  private Listing listing(Entity kind) {
    return new Listing(queries, kind, requireNonNull(kind.tenantField()));
  }

  private Filters filters(Entity kind) {
    Filters query = Filters.of(request);
    Field instance = requireNonNull(kind.processInstanceField());
    query.add(JobItem.isOpen(kind));
    query.key("jobId", kind.key());
    query.anyKey("jobIds", kind.key());
    query.key("processInstanceId", instance);
    query.anyKey("processInstanceIds", instance);
    query.key("executionId", Shared.ELEMENT_KEY.in(kind));
    query.key("processDefinitionId", Shared.DEFINITION_KEY.in(kind));
    query.text("processDefinitionKey", Shared.PROCESS_ID.in(kind));
    query.text("activityId", Shared.ELEMENT_ID.in(kind));
    boolean isTimer = kind == Entity.TIMER;
    query.flag("timers", holds(isTimer));
    query.flag("messages", holds(!isTimer));
    boolean isCode = kind == Entity.JOB;
    query.flag("withException", isCode ? JobFields.ERROR_MESSAGE.exists(true) : holds(!isTimer));
    query.flag(
        "noRetriesLeft", isCode ? JobFields.RETRIES.compare(Operator.LESS, 1L) : holds(!isTimer));
    query.flag(
        "withRetriesLeft",
        isCode ? JobFields.RETRIES.compare(Operator.GREATER, 0L) : holds(isTimer));
    var ofSuspended =
        new Condition.Related(
            Entity.PROCESS_INSTANCE,
            ProcessInstanceFields.PROCESS_INSTANCE_KEY,
            instance,
            ProcessInstanceFields.STATE.equalTo(ProcessInstanceState.SUSPENDED));
    query.flag("suspended", isTimer ? TimerFields.IS_SUSPENDED.equalTo(true) : ofSuspended);
    query.flag(
        "active",
        isTimer
            ? TimerFields.IS_SUSPENDED.compare(Operator.NOT_EQUAL, true)
            : new Condition.Unrelated(ofSuspended));
    query.tenants(
        isTimer ? TimerFields.TENANT_ID : isCode ? JobFields.TENANT_ID : IncidentFields.TENANT_ID);
    return query.sortedBy(SORTABLE);
  }

  private static Condition holds(boolean always) {
    return always ? Condition.ALWAYS : new Condition.Any(List.of());
  }

  /// @param field the name of one of [#SORTABLE]'s fields
  private static Comparator<JobItem> ascending(String field) {
    return switch (field) {
      case "timerKey" -> Comparator.comparingLong(each -> each.hit().id());
      case "dueDate" -> by(JobItem::dueMs, Long::compare);
      case "processDefinitionId" -> by(each -> each.text(Shared.PROCESS_ID), String::compareTo);
      case "tenantId" -> by(each -> each.text(Shared.TENANT_ID), String::compareTo);
      case "processInstanceKey" -> by(JobItem::instanceKey, Long::compare);
      default -> by(each -> each.key(Shared.ELEMENT_KEY), Long::compare);
    };
  }

  private static <T> Comparator<JobItem> by(
      Function<JobItem, @Nullable T> value, Comparator<T> order) {
    return comparing(value, nullsFirst(order));
  }
}
