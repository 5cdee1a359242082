package io.skep.adapter.http;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.skep.domain.view.field.Condition;
import io.skep.port.in.TenantScope;
import io.skep.port.in.notification.Notifier;
import io.skep.port.in.query.InstanceStatistics.Definition;
import io.skep.port.in.query.LateWork;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/// Reports the late work and the problem that a test sets.
final class FakeNotifications implements LateWork, Notifier {
  /// How often the overdue tasks were counted.
  final AtomicInteger counts = new AtomicInteger();

  volatile String problem = "";

  private final List<OverdueTasks> tasks = new CopyOnWriteArrayList<>();
  private final List<LateInstances> instances = new CopyOnWriteArrayList<>();

  /// Gives a process this many overdue tasks, and two versions with as many late instances each.
  void addLateWork(String processId, long count) {
    tasks.add(new OverdueTasks("<default>", processId, count));
    for (long version = 1; version <= 2; version++) {
      var definition = new Definition(processId, "<default>", version, version, null);
      instances.add(new LateInstances(definition, 1_000, count));
    }
  }

  @Override
  public CompletionStage<List<OverdueTasks>> overdueTasks(TenantScope scope) {
    counts.incrementAndGet();
    return completedStage(tasks);
  }

  @Override
  public CompletionStage<List<LateInstances>> lateInstances(TenantScope scope, Condition filter) {
    return completedStage(instances);
  }

  @Override
  public boolean isOn() {
    return true;
  }

  @Override
  public void start() {}

  @Override
  public void stop() {}

  @Override
  public String problem() {
    return problem;
  }
}
