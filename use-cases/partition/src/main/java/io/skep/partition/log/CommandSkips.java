package io.skep.partition.log;

import io.skep.domain.engine.Command;
import io.skep.port.in.CommandPlace;
import io.skep.port.in.PartitionSettings;
import io.skep.port.out.LogCodec;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Selects the commands of a partition's log that the operator has configured to be skipped. A
/// skipped command never reaches the engine.
///
/// If a digest differs after a skip, a leader has run the command and may have acknowledged it.
/// That can never be accepted: all later keys and positions would shift, so that later commands
/// would hit other jobs and the history would no longer match.
public final class CommandSkips {
  /// See [PartitionSettings#skippedCommands].
  static final String KEY = "skep.broker.data.skipCommands";

  private static final String RUNBOOK = "docs/operate/crash-loops.md";

  private final int partitionId;
  private final List<CommandPlace> places;
  private final Consumer<String> warnings;
  private final Set<CommandPlace> reached = ConcurrentHashMap.newKeySet();
  private volatile boolean unstored;
  private @Nullable CommandPlace lastSkipped;

  public CommandSkips(int partitionId, PartitionSettings settings, Consumer<String> warnings) {
    this.partitionId = partitionId;
    this.warnings = warnings;
    places =
        settings.skippedCommands().stream()
            .filter(place -> place.partitionId() == partitionId)
            .toList();
  }

  /// Logs the configured commands that this replica will not reach.
  ///
  /// @param checkpointIndex of its newest checkpoint, -1 if there is none
  public void opened(long checkpointIndex) {
    for (CommandPlace place : places)
      if (place.index() <= checkpointIndex && !reached.contains(place))
        warnings.accept(
            "Partition %d: %s=%s has no effect on this replica, whose checkpoint is already at entry %d. If it has not skipped that command earlier, it has run it, and no other replica may skip it. See %s"
                .formatted(partitionId, KEY, place, checkpointIndex, RUNBOOK));
  }

  /// Whether a command is to be skipped. Logs each skip, and each value that names this entry but
  /// none of its commands.
  ///
  /// @param i the command's place in the entry, from 0
  public boolean skips(long index, LogCodec.Entry entry, int i) {
    if (places.isEmpty()) return false;
    if (i == 0) checkMatches(index, entry);
    var place = CommandPlace.of(partitionId, index, i + 1, entry.batch());
    if (!places.contains(place)) return false;
    unstored = true;
    lastSkipped = place;
    warnings.accept(
        "Partition %d skipped %s, because %s names it. Take a new backup. See %s"
            .formatted(partitionId, describe(place, entry.commands().get(i)), KEY, RUNBOOK));
    return true;
  }

  private void checkMatches(long index, LogCodec.Entry entry) {
    for (CommandPlace place : places) {
      if (place.index() != index) continue;
      reached.add(place);
      if (place.number() > entry.commands().size()
          || !place.equals(CommandPlace.of(partitionId, index, place.number(), entry.batch())))
        warnings.accept(
            "Partition %d: %s=%s matches no command of log entry %d, and skips nothing. The value is mistyped, or belongs to another log"
                .formatted(partitionId, KEY, place, index));
    }
  }

  /// Checks the digest in an entry for signs that a skipped command has been run elsewhere.
  ///
  /// @param stamped as for [OutcomeGuard#check]
  /// @throws IllegalStateException if the digest differs after a skip
  public void checkNotRun(long stamped, OutcomeChecks here) {
    if (lastSkipped == null || here.firstDifference(stamped) < lastSkipped.index()) return;
    throw new IllegalStateException(
        "Expected that no replica has run the skipped command %s, but the digests from log entry %d on show that a leader has. Remove it from %s. See %s"
            .formatted(lastSkipped, lastSkipped.index(), KEY, RUNBOOK));
  }

  /// The end of the log line of a replica that has stopped while it ran a command.
  ///
  /// @param isStored whether the command's entry is in the log, so that a restart runs it again
  public static String explainStop(CommandPlace place, Command command, boolean isStored) {
    String advice =
        isStored
            ? "If every replica stops at this command, you can skip it with %s=%s. First read"
                .formatted(KEY, place)
            : "The entry was not stored, so a restart continues without it. See";
    return "%s failed. %s %s".formatted(describe(place, command), advice, RUNBOOK);
  }

  private static String describe(CommandPlace place, Command command) {
    return "command %d of log entry %d (%s)"
        .formatted(place.number(), place.index(), CommandSummary.of(command));
  }

  /// Whether a checkpoint should be taken now, so that the next start does not need the setting.
  public boolean wantsCheckpoint() {
    return unstored;
  }

  /// Records that a checkpoint begins, which is past all commands that were skipped so far.
  public void checkpoint() {
    unstored = false;
  }
}
