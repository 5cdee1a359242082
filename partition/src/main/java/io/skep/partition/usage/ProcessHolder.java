package io.skep.partition.usage;

import io.skep.domain.engine.Engine;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.State;
import io.skep.domain.engine.process.deployment.rollout.ListedVersion;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.queue.Hold;
import io.skep.domain.engine.process.queue.Holds;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.domain.engine.process.queue.QueueCommand.HoldProcesses;
import io.skep.partition.leader.DueTrigger;
import io.skep.partition.leader.LeaderDuty;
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
    heap.holding(partitionId, false);
  }

  /// Called after each log entry, with the engine's lock held.
  public void applied(Engine engine) {
    follow(engine.state());
    if (heap.pressure() != HeapPressure.NORMAL) choose();
  }

  @SuppressWarnings("ReferenceEquality") // Comparing the contents would slow down every entry.
  private void follow(State state) {
    mayHold = Feature.PROCESS_QUEUES.isIn(state.logicVersion());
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
    heap.holding(partitionId, !now.processes().isEmpty());
  }

  /// Proposes other holds if the heap requires it. Call it once a second, from any thread.
  public void choose() {
    long nowNanos = clock.nanoTime();
    List<Hold> current = holds.processes();
    HeapPressure pressure = heap.pressure();
    if (!mayHold || nowNanos - nextChoiceNanos < 0) return;
    if (pressure == HeapPressure.NORMAL && current.isEmpty()) return;
    if (pressure.compareTo(HeapPressure.SHORT) < 0 && nowNanos - keepsUntilNanos < 0)
      pressure = HeapPressure.SHORT;
    nextChoiceNanos = nowNanos + CHOICE_NANOS;
    List<Hold> wanted = HoldChoice.of(current, usage.all(), pressure, clock.nowMs());
    if (!wanted.equals(current) && isProposing.compareAndSet(false, true))
      proposer.propose(new HoldProcesses(wanted), _ -> isProposing.set(false));
  }

  /// The holds of the partition while this replica leads it. From any thread.
  public Holds holds() {
    return holds;
  }

  /// The process that a command would start, if it is held; otherwise `null`. From any thread.
  public @Nullable ProcessName heldBy(CreateProcessInstance start) {
    if (holds.processes().isEmpty()) return null;
    var named = new ProcessName(start.tenantId(), start.bpmnProcessId());
    if (holds.find(named) != null) return named;
    ProcessName byKey = heldVersions.get(start.processDefinitionKey());
    return byKey != null && byKey.tenantId().equals(named.tenantId()) ? byKey : null;
  }
}
