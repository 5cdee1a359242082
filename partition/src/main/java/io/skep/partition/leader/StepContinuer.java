package io.skep.partition.leader;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.port.out.Scheduler;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Proposes turns for postponed steps, one command at a time. It waits for a checkpoint that has to
/// make room first, because these steps can fill the heap faster than any client.
@NullMarked
public final class StepContinuer implements LeaderDuty {
  private static final long LOOK_MS = 20;

  /// The steps of all processes wait, so they continue slowly even if no checkpoint succeeds.
  private static final long MAX_WAIT_MS = 1_000;

  private final Scheduler scheduler;
  private final BooleanSupplier needsCheckpoint;
  private final Supplier<Command> command;
  private final DueTrigger.Proposer proposer;

  private volatile boolean isBusy;
  private volatile int leaderships;

  /// @param needsCheckpoint must answer without the engine's lock
  public StepContinuer(
      Scheduler scheduler,
      BooleanSupplier needsCheckpoint,
      Supplier<Command> command,
      DueTrigger.Proposer proposer) {
    this.scheduler = scheduler;
    this.needsCheckpoint = needsCheckpoint;
    this.command = command;
    this.proposer = proposer;
  }

  @Override
  public synchronized void prepare(Engine engine) {
    leaderships = leaderships + 1;
    isBusy = false;
  }

  /// Called after each log entry, with the engine's lock held.
  void continueIn(Engine engine) {
    if (isBusy || !engine.hasBacklog()) return;
    isBusy = true;
    proposeWhenRoom(leaderships, 0);
  }

  private void proposeWhenRoom(int leadership, long waitedMs) {
    if (leadership != leaderships) return;
    if (waitedMs < MAX_WAIT_MS && needsCheckpoint.getAsBoolean())
      scheduler.schedule(LOOK_MS, () -> proposeWhenRoom(leadership, waitedMs + LOOK_MS));
    else proposer.propose(command.get(), _ -> isBusy = false);
  }
}
