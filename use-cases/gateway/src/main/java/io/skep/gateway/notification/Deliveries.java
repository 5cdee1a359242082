package io.skep.gateway.notification;

import static io.skep.domain.cluster.Routing.DEPLOYMENT_PARTITION;
import static io.skep.domain.view.ProcessDefinitionFields.IS_LATEST_VERSION;
import static io.skep.domain.view.ProcessDefinitionFields.PROCESS_DEFINITION_ID;
import static io.skep.domain.view.ProcessDefinitionFields.TENANT_ID;
import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Answer.NotificationProgressRead;
import io.skep.domain.engine.admin.notification.NotificationCommand.ReadNotificationProgress;
import io.skep.domain.engine.admin.notification.NotificationCommand.StartNotification;
import io.skep.domain.engine.admin.notification.NotificationProgress;
import io.skep.domain.engine.admin.notification.NotificationProgress.Mark;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.gateway.commands.PartitionBroadcast;
import io.skep.port.in.TenantScope;
import io.skep.port.in.notification.NotificationEvent;
import io.skep.port.in.notification.NotificationSettings;
import io.skep.port.in.query.Queries;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;

/// Delivers the events since the last delivery, for each tenant and type of event.
///
/// Each event has a time. A delivery covers the period from the stored mark to the earliest time of
/// all partitions. No partition can add an event to that period afterward, and the next period
/// begins where this one ends, so an event is in exactly one.
final class Deliveries {
  /// A mark that is further ahead of the partitions stems from before a reset of their time.
  /// Brokers correct a clock that differs by much less.
  private static final long MAX_CLOCK_DIFFERENCE_MS = 60_000;

  private final NotificationSettings settings;
  private final PartitionBroadcast partitions;
  private final Queries queries;
  private final EventSearches events;

  @Inject
  Deliveries(
      NotificationSettings settings,
      PartitionBroadcast partitions,
      Queries queries,
      EventSearches events) {
    this.settings = settings;
    this.partitions = partitions;
    this.queries = queries;
    this.events = events;
  }

  /// Blocks until all deliveries have succeeded or failed. One that fails does not stop the others.
  ///
  /// @return the first problem; empty if there is none
  String deliverAll() {
    var problems = new ArrayList<String>();
    try {
      List<NotificationProgressRead> all =
          partitions
              .askEach(_ -> new ReadNotificationProgress(), NotificationProgressRead.class)
              .join();
      long untilMs = all.stream().mapToLong(NotificationProgressRead::timeMs).min().orElseThrow();
      for (NotificationEvent event : NotificationEvent.values()) {
        String processId = settings.processIds().get(event);
        if (processId != null)
          deliverInEachTenant(event, processId, all.getFirst().progress(), untilMs, problems);
      }
    } catch (RuntimeException e) {
      problems.add("Notifications are delayed: " + messageOf(e));
    }
    return problems.isEmpty() ? "" : problems.getFirst();
  }

  private void deliverInEachTenant(
      NotificationEvent event,
      String processId,
      NotificationProgress progress,
      long untilMs,
      List<String> problems) {
    List<String> tenantIds = tenantsWith(processId);
    if (tenantIds.isEmpty())
      problems.add(
          "The notifications of %s wait for the process '%s'. Deploy it, or correct skep.broker.notifications"
              .formatted(event, processId));
    for (String tenantId : tenantIds) {
      try {
        deliver(event, processId, tenantId, progress.untilMs(tenantId, event.name()), untilMs);
      } catch (RuntimeException e) {
        problems.add(
            "The notifications of %s in tenant '%s' are delayed: %s"
                .formatted(event, tenantId, messageOf(e)));
      }
    }
  }

  private List<String> tenantsWith(String processId) {
    Condition latest =
        Condition.all(PROCESS_DEFINITION_ID.equalTo(processId), IS_LATEST_VERSION.equalTo(true));
    return queries
        .all(TenantScope.OFF, Entity.PROCESS_DEFINITION, latest, false)
        .toCompletableFuture()
        .join()
        .stream()
        .map(version -> requireNonNull(TENANT_ID.of(version)))
        .toList();
  }

  private void deliver(
      NotificationEvent event, String processId, String tenantId, long markMs, long untilMs) {
    boolean wasTimeReset = markMs - untilMs > MAX_CLOCK_DIFFERENCE_MS;
    long fromMs = wasTimeReset ? untilMs - settings.interval().toMillis() : markMs;
    if (fromMs >= untilMs) return;
    Notification found = events.find(event, tenantId, new Period(fromMs, untilMs));
    if (found == null && !wasTimeReset) return;
    var mark = new Mark(tenantId, event.name(), untilMs);
    var start =
        found == null || found.count() == 0
            ? new StartNotification(mark, markMs, "", JsonObject.empty())
            : new StartNotification(
                mark, markMs, processId, found.variables(event, tenantId, settings.maxBytes()));
    partitions.ask(DEPLOYMENT_PARTITION, start, Answer.Done.class).join();
  }

  private static String messageOf(RuntimeException failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    return cause.getMessage() == null ? cause.toString() : cause.getMessage();
  }
}
