package io.skep.partition.leader;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.operation.batch.BatchCommand.ContinueBatches;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Proposes turns for postponed steps and for batch operations. At most one command of each kind is
/// in flight.
@NullMarked
public final class StepContinuer implements LeaderDuty {
  private final Supplier<Command> steps;
  private final DueTrigger.Proposer proposer;

  private volatile boolean continuing;
  private volatile boolean batching;

  /// @param steps gives the command that continues postponed steps
  public StepContinuer(Supplier<Command> steps, DueTrigger.Proposer proposer) {
    this.steps = steps;
    this.proposer = proposer;
  }

  @Override
  public void prepare(Engine engine) {
    continuing = false;
    batching = false;
  }

  /// Called after each log entry, with the engine's lock held.
  void continueIn(Engine engine) {
    if (!continuing && engine.hasBacklog()) {
      continuing = true;
      proposer.propose(steps.get(), _ -> continuing = false);
    }
    if (!batching && engine.hasBatches()) {
      batching = true;
      proposer.propose(new ContinueBatches(), _ -> batching = false);
    }
  }
}
