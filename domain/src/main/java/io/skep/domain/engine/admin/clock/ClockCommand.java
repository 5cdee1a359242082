package io.skep.domain.engine.admin.clock;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;

/// Commands with which process tests and operators control the engine's clock. Every replica
/// applies a change at the same log position, so the next leader has the same time.
public sealed interface ClockCommand extends Command {

  /// Reads the engine's clock.
  record ReadClock() implements ClockCommand {
    private static final CommandKind KIND = CommandKind.ofMembers();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Sets the partition's clock. A repeat has no effect.
  record MoveClock(ClockSetting setting) implements ClockCommand {
    private static final CommandKind KIND = CommandKind.ofMembers();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Sets the partition's time back to that of its log entry, which the leader takes from its
  /// broker's clock. Stored dates and deadlines stay as they are, except for cycles of start timers
  /// and for job limits. Answered with [io.skep.domain.engine.Answer.TimeReset].
  record ResetTime() implements ClockCommand, OfEngine {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
