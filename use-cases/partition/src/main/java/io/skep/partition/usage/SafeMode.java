package io.skep.partition.usage;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.queue.Holds;
import io.skep.domain.engine.process.queue.QueueCommand.EndSafeMode;
import io.skep.domain.engine.process.queue.QueueCommand.EnterSafeMode;
import io.skep.partition.leader.DueTrigger;
import io.skep.partition.leader.LeaderDuty;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.Reply;
import org.jspecify.annotations.Nullable;

/// Puts a partition into safe mode when this replica leads it and its broker has requested that,
/// and refuses the commands that add state meanwhile. It must be the first duty that proposes a
/// command. Safe mode is in the log, so later leaders keep it.
public final class SafeMode implements LeaderDuty {
  /// A request that is never in force.
  public static final long NOT_REQUESTED = -1;

  /// A request that no operator's command can withdraw, because it is in the configuration.
  public static final long CONFIGURED = Long.MAX_VALUE;

  private final int partitionId;
  private final DueTrigger.Proposer proposer;
  private final OperatorLog log;
  private volatile long knownEndMs = NOT_REQUESTED;
  private volatile Holds holds = Holds.NONE;
  private volatile boolean isLeading;

  public SafeMode(int partitionId, DueTrigger.Proposer proposer, OperatorLog log) {
    this.partitionId = partitionId;
    this.proposer = proposer;
    this.log = log;
  }

  /// Call this before the replica can lead.
  ///
  /// @param knownEndMs see [EnterSafeMode]; or one of the two constants
  public void request(long knownEndMs) {
    this.knownEndMs = knownEndMs;
  }

  @Override
  public void prepare(Engine engine) {
    holds = Holds.of(engine.state());
    isLeading = true;
  }

  @Override
  public void start(Engine engine) {
    if (holds.isSafeMode()) logSafeMode();
    else if (isRequested()) proposer.propose(new EnterSafeMode(knownEndMs), _ -> {});
  }

  @Override
  public void stop() {
    isLeading = false;
  }

  /// Called on every replica after each log entry and after a restore, with the engine's lock held.
  @SuppressWarnings("ReferenceEquality") // Comparing the contents would slow down every entry.
  public void follow(Engine engine) {
    Holds before = holds;
    Holds now = Holds.of(engine.state());
    if (now == before) return;
    holds = now;
    if (!isLeading || now.isSafeMode() == before.isSafeMode()) return;
    if (now.isSafeMode()) logSafeMode();
    else log.info("Partition %d has left safe mode".formatted(partitionId));
  }

  private void logSafeMode() {
    String held = CrashLoopGuard.describe(holds.processes().stream());
    log.warn(
        "Partition %d is in safe mode: no process starts or advances until you run `skep cluster resume`. Held: %s. See docs/operate/crash-loops.md"
            .formatted(partitionId, held.isEmpty() ? "no process" : held));
  }

  /// The holds that this replica has applied, in any role. From any thread.
  public Holds holds() {
    return holds;
  }

  /// Whether this replica leads in safe mode, or will when it leads. From any thread.
  public boolean isOn() {
    return (isLeading && holds.isSafeMode()) || isRequested();
  }

  private boolean isRequested() {
    return holds.safeModeEndedAtMs() <= knownEndMs;
  }

  /// The reply to a command that must not run because of safe mode; `null` for all others.
  public @Nullable Reply refusal(Command command) {
    if (!holds.isSafeMode() || !isLeading) return null;
    Command own = command.itself();
    if (own instanceof EndSafeMode && knownEndMs == CONFIGURED)
      return new Reply.Answered(
          new Rejection(
              Rejection.Reason.INVALID_STATE,
              "Expected to end safe mode, but the leader of partition %d has skep.broker.safeMode=true: restart it without that setting first"
                  .formatted(partitionId)));
    // An operator may need a permission to cancel or to pause.
    Command.Adds adds = own.rules().adds();
    if (adds == Command.Adds.NOTHING || adds == Command.Adds.IDENTITY_DATA) return null;
    return new Reply.Refused(
        Reply.Reason.RESOURCE_EXHAUSTED,
        "Expected partition %d to accept new work, but it is in safe mode: try again after an operator has run `skep cluster resume`"
            .formatted(partitionId),
        -1);
  }
}
