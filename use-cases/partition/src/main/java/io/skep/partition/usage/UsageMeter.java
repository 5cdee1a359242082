package io.skep.partition.usage;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.process.element.ElementCommand.ContinueFollowUps;
import io.skep.domain.engine.process.queue.Pauses;
import io.skep.domain.engine.process.queue.ProcessLoad;
import io.skep.domain.engine.process.queue.ProcessLoads;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.domain.engine.process.queue.QueueCommand.TakeTurns;
import io.skep.domain.engine.process.timer.TimerCommand.TriggerDue;
import io.skep.partition.leader.LeaderDuty;
import io.skep.port.out.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Keeps the [ProcessUsage] of each process while this replica leads, and derives the order of the
/// processes' turns from it. Any thread can read it without the engine's lock.
public final class UsageMeter implements LeaderDuty {
  /// This many expression steps take about as long as one record.
  private static final int STEPS_PER_RECORD = 10;

  /// A process with less recent time than this takes its turns in the plain order of its work.
  private static final double BUSY_NANOS = 50e6;

  private static final int MAX_BUSY = 16;

  private final Clock clock;
  private final Map<ProcessName, ProcessUsage> usages = new ConcurrentHashMap<>();
  private final Set<ProcessName> busy = ConcurrentHashMap.newKeySet();

  private volatile Pauses pauses = Pauses.NONE;

  /// The table that the usages refer to. A purge replaces it.
  private @Nullable ProcessLoads measured;

  public UsageMeter(Clock clock) {
    this.clock = clock;
  }

  @Override
  public void prepare(Engine engine) {
    stop();
    measured = engine.state().loads();
    pauses = Pauses.of(engine.state());
    long nowNanos = clock.nanoTime();
    for (ProcessLoad load : engine.state().loads().all())
      usages.put(
          load.name(),
          new ProcessUsage(
              load.name(),
              load.instances(),
              load.elements(),
              load.weightBytes(),
              0,
              0,
              0,
              0,
              0,
              nowNanos));
  }

  @Override
  public void stop() {
    usages.clear();
    busy.clear();
  }

  /// Divides the time of a log entry among its processes. Requires the engine's lock.
  @SuppressWarnings("ReferenceEquality")
  public void applied(Engine engine, long entryNanos) {
    if (engine.state().loads() != measured) prepare(engine);

    pauses = Pauses.of(engine.state());
    List<ProcessLoad> loads = engine.state().loads().touched();
    if (loads.isEmpty()) return;
    long nowNanos = clock.nanoTime();
    double work = 0;
    for (ProcessLoad load : loads) work += workOf(load);
    for (ProcessLoad load : loads) add(load, (long) (entryNanos * workOf(load) / work), nowNanos);
  }

  private static double workOf(ProcessLoad load) {
    return 1.0 + load.records() + (double) load.expressionSteps() / STEPS_PER_RECORD;
  }

  private void add(ProcessLoad load, long nanos, long nowNanos) {
    ProcessUsage known = usages.get(load.name());
    ProcessUsage before =
        known == null
            ? new ProcessUsage(load.name(), 0, 0, 0, 0, 0, 0, 0, 0, nowNanos)
            : known.at(nowNanos);
    long grown =
        ProcessUsage.sizeOf(load.instances() + load.elements(), load.weightBytes()) - before.size();
    double growth = before.growth() + grown;
    double inBackground = before.backgroundGrowth() + (load.hasBackgroundWork() ? grown : 0);
    var usage =
        new ProcessUsage(
            load.name(),
            load.instances(),
            load.elements(),
            load.weightBytes(),
            before.nanos() + nanos,
            before.variableBytes() + load.variableBytes(),
            before.recentNanos() + nanos,
            growth,
            Math.max(0, Math.min(inBackground, growth)),
            nowNanos);
    usages.put(load.name(), usage);
    if (usage.recentNanos() >= BUSY_NANOS) busy.add(load.name());
  }

  /// The usage of all processes now, in no order; empty on a follower.
  public List<ProcessUsage> all() {
    long nowNanos = clock.nanoTime();
    return usages.values().stream().map(usage -> usage.at(nowNanos)).toList();
  }

  /// The pauses as of the last entry that this replica has applied as the leader.
  public Pauses pauses() {
    return pauses;
  }

  /// The command that runs what is due.
  public Command triggerDue() {
    List<ProcessName> order = busiestLast();
    return order.isEmpty() ? new TriggerDue() : new TakeTurns(true, order);
  }

  /// The command that continues postponed steps.
  public Command continueSteps() {
    List<ProcessName> order = busiestLast();
    return order.isEmpty() ? new ContinueFollowUps() : new TakeTurns(false, order);
  }

  private List<ProcessName> busiestLast() {
    if (busy.isEmpty()) return List.of();
    long nowNanos = clock.nanoTime();
    var recent = new ArrayList<ProcessUsage>();
    for (var each = busy.iterator(); each.hasNext(); ) {
      ProcessUsage usage = usages.get(each.next());
      if (usage != null && usage.at(nowNanos).recentNanos() >= BUSY_NANOS)
        recent.add(usage.at(nowNanos));
      else each.remove();
    }
    return recent.stream()
        .sorted(Comparator.comparingDouble(ProcessUsage::recentNanos))
        .skip(Math.max(0, recent.size() - MAX_BUSY))
        .map(ProcessUsage::process)
        .toList();
  }
}
