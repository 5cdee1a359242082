package io.skep.domain.engine.admin.notification;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.json.JsonObject;

/// The commands with which a broker delivers the events that it has found in the history.
public sealed interface NotificationCommand extends Command {

  /// Reads a partition's time and its [NotificationProgress]. It goes through the log, so no later
  /// entry of the partition has an earlier time.
  record ReadNotificationProgress() implements NotificationCommand {
    private static final CommandKind KIND = CommandKind.ofMembers();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Starts a process instance and moves a mark on partition 1, both or neither. If the mark is not
  /// at the expected time, another command has delivered these events, and nothing happens. The
  /// answer is `Done`, with the key of the instance or -1.
  ///
  /// @param mark the new mark
  /// @param expectedMs the time of the mark that the sender has read
  /// @param bpmnProcessId empty to move only the mark
  record StartNotification(
      NotificationProgress.Mark mark, long expectedMs, String bpmnProcessId, JsonObject variables)
      implements NotificationCommand {
    private static final CommandKind KIND = CommandKind.ofMembers();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
