package io.skep.partition.usage;

import io.skep.domain.engine.Engine;
import io.skep.domain.engine.State;
import io.skep.domain.engine.process.deployment.rollout.ListedVersion;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.queue.Hold;
import io.skep.domain.engine.process.queue.Holds;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.domain.engine.process.queue.QueueCommand.HoldProcesses;
import io.skep.partition.leader.DueTrigger;
import io.skep.partition.leader.LeaderDuty;
import io.skep.partition.resources.BrokerHolds.Demand;
import io.skep.partition.resources.HeapPressure;
import io.skep.partition.resources.HeapRoom;
import io.skep.port.out.Clock;
import io.skep.port.out.OperatorLog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// Holds the processes that grow while the broker's heap is short, and releases them when there is
/// room again. [HoldChoice] selects them.
public final class ProcessHolder implements LeaderDuty {
  /// The least time between two choices, because each looks at all processes.
  private static final long CHOICE_NANOS = 20_000_000;

  /// A new leader keeps the holds of its predecessor until it has measured its own heap.
  private static final long TAKEOVER_NANOS = 10_000_000_000L;

  private final int partitionId;
  private final HeapRoom heap;
  private final UsageMeter usage;
  private final Clock clock;
  private final DueTrigger.Proposer proposer;
  private final OperatorLog log;
  private final AtomicBoolean isProposing = new AtomicBoolean();

  private volatile Holds holds = Holds.NONE;
  private volatile Map<Long, ProcessName> heldVersions = Map.of();

  /// The holds on their way to the log. Their starts are refused already, so others need not be.
  private volatile List<Hold> proposed = List.of();

  private volatile HeapPressure lastPressure = HeapPressure.NORMAL;
  private volatile boolean mayHold;
  private volatile long nextChoiceNanos;
  private volatile long keepsUntilNanos;

  public ProcessHolder(
      int partitionId,
      HeapRoom heap,
      UsageMeter usage,
      Clock clock,
      DueTrigger.Proposer proposer,
      OperatorLog log) {
    this.partitionId = partitionId;
    this.heap = heap;
    this.usage = usage;
    this.clock = clock;
    this.proposer = proposer;
    this.log = log;
  }

  @Override
  public void prepare(Engine engine) {
    isProposing.set(false);
    nextChoiceNanos = clock.nanoTime();
    boolean inherits = !Holds.of(engine.state()).processes().isEmpty();
    keepsUntilNanos = nextChoiceNanos + (inherits ? TAKEOVER_NANOS : 0);
    follow(engine.state());
  }

  @Override
  public void stop() {
    mayHold = false;
    holds = Holds.NONE;
    heldVersions = Map.of();
    proposed = List.of();
    heap.holds().setHolding(partitionId, false);
    heap.holds().report(partitionId, Demand.NONE);
  }

  /// Called after each log entry, with the engine's lock held.
  public void applied(Engine engine) {
    follow(engine.state());
    if (heap.pressure() != HeapPressure.NORMAL) choose();
  }

  @SuppressWarnings("ReferenceEquality") // Comparing the contents would slow down every entry.
  private void follow(State state) {
    mayHold = true;
    Holds now = Holds.of(state);
    if (now == holds) return;
    var versions = new HashMap<Long, ProcessName>();
    for (Hold hold : now.processes()) {
      ProcessName process = hold.process();
      for (ListedVersion each :
          state.processes().listed(process.bpmnProcessId(), process.tenantId()))
        versions.put(each.key(), process);
      if (holds.find(process) == null)
        log.warn(
            "Partition %d holds %s at %d active elements, because it grows while the heap is short: its starts are refused, and it continues when there is room. To allow more, increase SKEP_MEMORY"
                .formatted(partitionId, process.describe(), hold.maxElements()));
    }
    for (Hold hold : holds.processes())
      if (now.find(hold.process()) == null)
        log.info(
            "Partition %d no longer holds %s".formatted(partitionId, hold.process().describe()));
    heldVersions = versions;
    holds = now;
    heap.holds().setHolding(partitionId, !now.processes().isEmpty());
  }

  /// Proposes other holds if the heap requires it. Call it once a second, from any thread.
  public void choose() {
    long nowNanos = clock.nanoTime();
    List<Hold> current = holds.processes();
    HeapPressure pressure = heap.pressure();
    if (!mayHold || (pressure == lastPressure && nowNanos - nextChoiceNanos < 0)) return;
    lastPressure = pressure;
    if (pressure == HeapPressure.NORMAL && current.isEmpty()) return;
    if (pressure.compareTo(HeapPressure.SHORT) < 0 && nowNanos - keepsUntilNanos < 0)
      pressure = HeapPressure.SHORT;
    nextChoiceNanos = nowNanos + CHOICE_NANOS;
    List<ProcessUsage> usages = usage.all();
    Demand demand = Demand.NONE;
    for (ProcessUsage each : usages) demand = demand.and(new Demand(each.growth(), each.size()));
    heap.holds().report(partitionId, demand);
    Demand elsewhere = heap.holds().beside(partitionId);
    List<Hold> wanted = HoldChoice.of(current, usages, elsewhere, pressure, clock.nowMs());
    if (!wanted.equals(current) && isProposing.compareAndSet(false, true)) propose(wanted);
  }

  private void propose(List<Hold> wanted) {
    proposed = wanted;
    if (!wanted.isEmpty()) heap.holds().setHolding(partitionId, true);
    proposer.propose(
        new HoldProcesses(wanted),
        _ -> {
          heap.holds().setHolding(partitionId, !holds.processes().isEmpty());
          proposed = List.of();
          isProposing.set(false);
        });
  }

  /// The holds of the partition while this replica leads it. From any thread.
  public Holds holds() {
    return holds;
  }

  /// The process that a command would start, if it is held; otherwise `null`. From any thread.
  public @Nullable ProcessName heldBy(CreateProcessInstance start) {
    // The heap may have become short since the last entry.
    if (heap.pressure() != lastPressure) choose();
    if (holds.processes().isEmpty() && proposed.isEmpty()) return null;
    var named = new ProcessName(start.tenantId(), start.bpmnProcessId());
    if (holds.find(named) != null
        || proposed.stream().anyMatch(hold -> hold.process().equals(named))) return named;
    ProcessName byKey = heldVersions.get(start.processDefinitionKey());
    return byKey != null && byKey.tenantId().equals(named.tenantId()) ? byKey : null;
  }
}
