package io.skep.domain.engine.process.deployment;

import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.outbox.Mail;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Lists, sends and deletes the versions of processes and other files, so that partitions can agree
/// on them after a forced recovery.
@NullMarked
public final class DefinitionRepairs {
  private DefinitionRepairs() {}

  /// The keys of the versions that were not deleted, ascending. Loads nothing.
  ///
  /// @param most how many to return at most
  public static List<Long> keys(long afterKey, long upToKey, int most, State state) {
    var keys = new ArrayList<Long>();
    for (long key = afterKey; keys.size() < most; keys.add(key)) {
      key = Math.min(state.processes().keyAbove(key), state.resources().keyAbove(key));
      if (key == Long.MAX_VALUE || key > upToKey) break;
    }
    return keys;
  }

  /// The keys that name no version here, not even a deleted one whose instances still run.
  public static List<Long> missing(List<Long> keys, State state) {
    return keys.stream()
        .filter(key -> !state.processes().has(key) && state.resources().keyAbove(key - 1) != key)
        .toList();
  }

  /// Sends versions to another partition, except those that were deleted.
  public static void send(List<Long> keys, int partitionId, Turn turn) {
    ProcessTable processes = turn.state().processes();
    ResourceTable resources = turn.state().resources();
    for (long key : keys) {
      if (processes.keyAbove(key - 1) == key)
        Mail.send(partitionId, Distributions.messageOf(processes.stored(key)), turn);
      else if (resources.keyAbove(key - 1) == key)
        Mail.send(partitionId, Distributions.messageOf(resources.get(key)), turn);
    }
  }

  /// Deletes a version on this partition. Its instances continue.
  public static void delete(long key, Turn turn) {
    Deletions.take(key, turn);
  }
}
