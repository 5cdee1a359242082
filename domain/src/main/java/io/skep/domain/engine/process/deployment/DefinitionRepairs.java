package io.skep.domain.engine.process.deployment;

import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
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
      key = Distributions.keyAbove(key, state);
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
    LongStream existing =
        keys.stream()
            .mapToLong(key -> key)
            .filter(key -> Distributions.keyAbove(key - 1, turn.state()) == key);
    Distributions.send(existing, Integer.MAX_VALUE, partitionId, turn);
  }

  /// Deletes a version on this partition. Its instances continue.
  public static void delete(long key, Turn turn) {
    Deletions.take(key, turn);
  }
}
