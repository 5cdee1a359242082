package io.skep.bootstrap.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.admin.purge.PurgeEvent;
import io.skep.domain.engine.admin.record.Record;
import io.skep.domain.engine.process.condition.ConditionEvent;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.element.ElementEvent.ElementActivated;
import io.skep.domain.engine.process.element.ElementEvent.ElementActivating;
import io.skep.domain.engine.process.element.ElementEvent.ElementCompleted;
import io.skep.domain.engine.process.element.ElementEvent.ElementTerminated;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.incident.IncidentEvent;
import io.skep.domain.engine.process.job.JobEvent;
import io.skep.domain.engine.process.message.ProcessSubscriptionEvent;
import io.skep.domain.engine.process.signal.SignalEvent;
import io.skep.domain.engine.process.timer.TimerEvent;
import io.skep.domain.engine.process.usertask.UserTaskEvent;
import io.skep.domain.engine.process.variable.VariableEvent.Assignment;
import io.skep.domain.view.WaitReason;
import io.skep.port.out.RecordSink;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Follows what process instances have done and what they wait for, in words, for tests. Keeps all
/// of it until a purge.
@Singleton
public final class InstanceWatch implements RecordSink {
  private final Map<Long, WatchedInstance> instances = new HashMap<>();
  private final List<DeployResources> deployments = new ArrayList<>();
  private volatile boolean open;
  private long version;

  @Inject
  InstanceWatch() {}

  /// To be called before partitions are made.
  public void open() {
    open = true;
  }

  @Override
  public boolean isOpen() {
    return open;
  }

  @Override
  public synchronized void accept(int partitionId, List<Record> records) {
    for (Record record : records) {
      if (record.content() instanceof Event event) take(partitionId, event);
      if (partitionId == Routing.DEPLOYMENT_PARTITION) takeDeployment(record);
    }
    version++;
    notifyAll();
  }

  private void takeDeployment(Record record) {
    if (record.content() instanceof PurgeEvent) deployments.clear();
    if (!(record.content() instanceof DeployResources deployment)) return;
    // A rejection follows the record of its command.
    if (record.rejection() == null) deployments.add(deployment);
    else if (!deployments.isEmpty() && deployments.getLast().equals(deployment))
      deployments.removeLast();
  }

  /// Those that were accepted since the last purge, from whatever client, in their order.
  public synchronized List<DeployResources> deployments() {
    return List.copyOf(deployments);
  }

  private void take(int partitionId, Event event) {
    switch (event) {
      case ElementActivating(Place place, _, _) -> of(place).activating(place);
      case ElementActivated(Place place) -> of(place).activated(place);
      case ElementCompleted(Place place) -> of(place).ended(place, true);
      case ElementTerminated(Place place) -> of(place).ended(place, false);
      case Assignment variable ->
          instances
              .computeIfAbsent(variable.processInstanceKey(), _ -> new WatchedInstance())
              .assign(variable.scopeKey(), variable.name(), new String(variable.value(), UTF_8));
      case JobEvent job -> take(job);
      case UserTaskEvent task -> take(task);
      case IncidentEvent.IncidentCreated incident ->
          of(incident.place())
              .waitsForIncident(
                  incident.place(),
                  incident.key(),
                  incident.jobKey(),
                  WaitReason.incident(incident.type().name(), incident.message()));
      case IncidentEvent.IncidentResolved incident ->
          of(incident.place()).waitsNoMore(incident.key());
      case TimerEvent.TimerCreated timer ->
          of(timer.place())
              .waits(timer.place(), timer.key(), WaitReason.timer(timer.start().dueAtMs(), 1));
      case TimerEvent.TimerTriggered timer -> of(timer.place()).waitsNoMore(timer.key());
      case TimerEvent.TimerCanceled timer -> of(timer.place()).waitsNoMore(timer.key());
      case ProcessSubscriptionEvent subscription -> take(subscription);
      case SignalEvent.SubscriptionCreated signal ->
          of(signal.place())
              .waits(signal.place(), signal.key(), WaitReason.signal(signal.start().signalName()));
      case SignalEvent.SubscriptionDeleted signal -> of(signal.place()).waitsNoMore(signal.key());
      case ConditionEvent.ConditionCreated condition ->
          of(condition.place()).waits(condition.place(), condition.key(), WaitReason.condition(""));
      case ConditionEvent.ConditionDeleted condition ->
          of(condition.place()).waitsNoMore(condition.key());
      case PurgeEvent _ -> instances.keySet().removeIf(key -> Routing.ofKey(key) == partitionId);
      default -> {}
    }
  }

  private void take(JobEvent event) {
    Place place = event.origin().place();
    if (event instanceof JobEvent.JobCompleted || event instanceof JobEvent.JobCanceled) {
      of(place).waitsNoMore(event.key());
      return;
    }
    String type = event.origin().type();
    WaitReason reason =
        switch (event) {
          case JobEvent.JobActivated(_, String worker, long deadlineMs) ->
              WaitReason.activatedJob(type, worker, deadlineMs);
          case JobEvent.JobFailed(_, int retries, long againAtMs, String message) ->
              WaitReason.failedJob(type, retries, againAtMs, message);
          case JobEvent.JobTimedOut _ -> WaitReason.timedOutJob(type, "");
          default -> WaitReason.job(type);
        };
    boolean needsLease = event.origin().isLeased() && reason.needsWorker();
    of(place).waits(place, event.key(), needsLease ? reason.leased() : reason);
  }

  private void take(UserTaskEvent event) {
    switch (event.step()) {
      case COMPLETED, CANCELED -> of(event.place()).waitsNoMore(event.key());
      default -> of(event.place()).waits(event.place(), event.key(), WaitReason.USER_TASK);
    }
  }

  private void take(ProcessSubscriptionEvent event) {
    boolean isOver =
        switch (event) {
          case ProcessSubscriptionEvent.SubscriptionClosed _ -> true;
          case ProcessSubscriptionEvent.MessageCorrelated _ -> event.start().interrupting();
          default -> false;
        };
    if (isOver) {
      of(event.place()).waitsNoMore(event.key());
      return;
    }
    var message = WaitReason.message(event.start().messageName(), event.start().correlationKey());
    of(event.place()).waits(event.place(), event.key(), message);
  }

  private WatchedInstance of(Place place) {
    return instances.computeIfAbsent(place.processInstanceKey(), _ -> new WatchedInstance());
  }

  /// See [EmbeddedBroker#instance].
  public synchronized Map<String, Object> describe(long processInstanceKey) {
    WatchedInstance instance = instances.get(processInstanceKey);
    return instance == null ? new LinkedHashMap<>() : instance.describe();
  }

  /// See [EmbeddedBroker#awaitChange].
  @SuppressWarnings("WaitNotInLoop") // The caller looks, and asks again.
  public synchronized long awaitChange(long seen, long atMostMs) throws InterruptedException {
    if (version == seen && atMostMs > 0) wait(atMostMs);
    return version;
  }
}
