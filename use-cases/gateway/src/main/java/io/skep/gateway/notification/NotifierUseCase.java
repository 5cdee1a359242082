package io.skep.gateway.notification;

import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.Routing;
import io.skep.port.in.notification.NotificationSettings;
import io.skep.port.in.notification.Notifier;
import io.skep.port.out.Membership;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.Scheduler;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;

/// Runs the [Deliveries] at intervals on the leader of partition 1. That only saves searches: if
/// two brokers both think that they lead, the engine accepts each delivery from one of them.
@Singleton
final class NotifierUseCase implements Notifier {
  private final NotificationSettings settings;
  private final Provider<Deliveries> deliveries;
  private final Membership membership;
  private final Scheduler scheduler;
  private final OperatorLog log;
  private volatile String problem = "";
  private volatile boolean isStopped;

  @Inject
  NotifierUseCase(
      NotificationSettings settings,
      Provider<Deliveries> deliveries,
      Membership membership,
      Scheduler scheduler,
      OperatorLog log) {
    this.settings = settings;
    this.deliveries = deliveries;
    this.membership = membership;
    this.scheduler = scheduler;
    this.log = log;
  }

  @Override
  public boolean isOn() {
    return settings.isOn();
  }

  @Override
  public void start() {
    scheduleNext();
  }

  private void scheduleNext() {
    if (isStopped) return;
    scheduler.schedule(
        settings.interval().toMillis(), () -> scheduler.runBlocking("notifications", this::run));
  }

  private void run() {
    try {
      String found = !isStopped && isInCharge() ? deliveries.get().deliverAll() : "";
      if (!isStopped && !found.isEmpty() && !found.equals(problem)) log.warn(found);
      problem = found;
    } finally {
      scheduleNext();
    }
  }

  private boolean isInCharge() {
    Broker leader = membership.topology().leaderOf(Routing.DEPLOYMENT_PARTITION);
    return leader != null && leader.nodeId() == settings.nodeId();
  }

  @Override
  public void stop() {
    isStopped = true;
  }

  @Override
  public String problem() {
    return problem;
  }
}
