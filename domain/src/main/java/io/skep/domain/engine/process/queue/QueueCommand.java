package io.skep.domain.engine.process.queue;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import java.util.List;

/// The choices of a leader about whose work runs next. They depend on its clock and its heap, so
/// they reach the replicas through the log.
public sealed interface QueueCommand extends Command {
  CommandKind KIND = CommandKind.ofMembers().endingWork();

  @Override
  default CommandKind kind() {
    return KIND;
  }

  /// Like `TriggerDue` or `ContinueFollowUps`, but some processes come after all others.
  ///
  /// @param isForTimers whether it runs what is due, instead of postponed steps
  /// @param busy the processes that have recently taken much time, the busiest last
  record TakeTurns(boolean isForTimers, List<ProcessName> busy) implements QueueCommand, OfEngine {}

  /// Replaces the partition's holds.
  record HoldProcesses(List<Hold> holds) implements QueueCommand {}

  /// Pauses all processes of the partition, unless an operator has ended safe mode since the broker
  /// found its reason for it.
  ///
  /// @param knownEndMs the [Holds#safeModeEndedAtMs] that the broker knew then
  record EnterSafeMode(long knownEndMs) implements QueueCommand {}

  /// An operator's command. It also withdraws the requests of brokers that do not lead yet, so it
  /// has an effect on a partition that is not in safe mode.
  record EndSafeMode() implements QueueCommand {}
}
