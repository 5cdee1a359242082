package io.skep.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.admin.record.Record;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.job.JobEvent;
import io.skep.domain.engine.process.job.type.JobLimit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/// Counts from the records of all partitions what workers have, and fails if that is above a limit.
/// It knows nothing of shares.
final class LimitWatch {
  private final Cluster cluster;
  private final JobLimit limit;
  private final int[] read;

  /// The variables of each instance, which are its key.
  private final Map<Long, String> keyOfInstance = new HashMap<>();

  private final String[] lastCreated;
  private final Map<Long, String> waiting = new HashMap<>();
  private final Map<Long, String> active = new HashMap<>();
  private final List<HandOut> handOuts = new ArrayList<>();

  private record HandOut(long atMs, String key) {}

  LimitWatch(Cluster cluster, JobLimit limit) {
    this.cluster = cluster;
    this.limit = limit;
    read = new int[cluster.partitionCount() + 1];
    lastCreated = new String[read.length];
  }

  /// Takes in the records that are new.
  void follow() {
    for (int p = 1; p < read.length; p++) {
      List<Record> records = cluster.history().records(p);
      while (read[p] < records.size()) follow(p, records.get(read[p]++));
    }
  }

  private void follow(int partitionId, Record record) {
    if (record.content() instanceof CreateProcessInstance create)
      lastCreated[partitionId] = create.variables().toString();
    if (!(record.content() instanceof JobEvent event)) return;
    String key =
        keyOfInstance.computeIfAbsent(
            event.origin().place().processInstanceKey(), _ -> lastCreated[partitionId]);
    waiting.remove(event.key());
    active.remove(event.key());
    switch (event) {
      case JobEvent.JobActivated _ ->
          handedOut(event.key(), new HandOut(record.timestampMs(), key));
      case JobEvent.JobCompleted _ -> {}
      default -> waiting.put(event.key(), key);
    }
  }

  private void handedOut(long jobKey, HandOut handOut) {
    active.put(jobKey, handOut.key);
    handOuts.add(handOut);
    within(limit.maxActive(), active.size(), "at once");
    within(
        limit.maxActivePerKey(),
        Collections.frequency(active.values(), handOut.key),
        "of a key at once");
    // One that is committed late falls into the periods of later ones.
    for (HandOut last : handOuts) {
      if (last.atMs < handOut.atMs) continue;
      within(limit.rate(), recent(last.atMs, null), "in a period");
      within(limit.ratePerKey(), recent(last.atMs, handOut.key), "of a key in a period");
    }
  }

  private static void within(int most, int count, String what) {
    assertTrue(most == 0 || count <= most, () -> "%d jobs %s".formatted(count, what));
  }

  /// @param key `null` for all
  private int recent(long untilMs, String key) {
    int count = 0;
    for (HandOut each : handOuts)
      if (each.atMs <= untilMs
          && each.atMs > untilMs - limit.periodMs()
          && (key == null || key.equals(each.key))) count++;
    return count;
  }

  /// Whether a job waits for which the limit has room.
  ///
  /// @param nowMs epoch milliseconds
  boolean hasJobBesideRoom(long nowMs) {
    if (waiting.isEmpty()
        || isAt(limit.maxActive(), active.size())
        || isAt(limit.rate(), recent(nowMs, null))) return false;
    return new HashSet<>(waiting.values())
        .stream()
            .anyMatch(
                key ->
                    !isAt(limit.maxActivePerKey(), Collections.frequency(active.values(), key))
                        && !isAt(limit.ratePerKey(), recent(nowMs, key)));
  }

  private static boolean isAt(int most, int count) {
    return most > 0 && count >= most;
  }

  int handOuts() {
    return handOuts.size();
  }

  int open() {
    return waiting.size() + active.size();
  }
}
