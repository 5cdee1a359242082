package io.skep.domain.engine.process.message;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import org.jspecify.annotations.NullMarked;

/// The commands of [CatchUps].
@NullMarked
public sealed interface CatchUpCommand extends Command {

  /// To the correlation key's partition. Messages between two partitions keep their order, so the
  /// report arrives after the buffered message that the subscription gets, if there is one.
  record QueryBuffer(long processInstanceKey, long catchUpKey, long subscriptionKey)
      implements CatchUpCommand {
    private static final CommandKind KIND = CommandKind.ofMembers();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// To the instance's partition: the answer to a [QueryBuffer].
  ///
  /// @param messageKey of the buffered message in transit to the subscription; 0 if there is none
  /// @param publishedAtMs of that message, epoch milliseconds
  record ReportBuffer(
      long processInstanceKey,
      long catchUpKey,
      long subscriptionKey,
      long messageKey,
      long publishedAtMs)
      implements CatchUpCommand {
    private static final CommandKind KIND = CommandKind.ofMembers();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Triggers the earliest event, or ends the catch-up if none is left.
  record ContinueCatchUp(long processInstanceKey) implements CatchUpCommand {
    private static final CommandKind KIND = CommandKind.step();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
