package io.skep.simulation;

import io.skep.domain.engine.admin.record.Record;
import io.skep.domain.engine.operation.batch.BatchEvent.BatchItemEnded;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.search.HistoryGap;
import io.skep.simulation.HistoryFile.Content;
import io.skep.simulation.HistoryFile.Row;
import io.skep.simulation.Tally.What;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The expected content of each partition's history, derived from the records alone.
final class HistoryModel {
  private static final long NEVER = Long.MAX_VALUE;

  private final Cluster cluster;
  private final Map<Integer, Partition> partitions = new HashMap<>();

  /// An element instance, with the positions and times of its records.
  private static final class Life {
    long instanceKey;
    long start;
    long startMs;
    long end = NEVER;
    long endMs;
  }

  private static final class Partition {
    final Map<Long, Life> lives = new TreeMap<>();

    /// The positions at which each process instance was deleted. Two batches may both have it.
    final Map<Long, List<Long>> deletions = new HashMap<>();

    int read;
  }

  HistoryModel(Cluster cluster) {
    this.cluster = cluster;
  }

  static boolean isDeletion(BatchItemEnded ended) {
    return ended.type() == BatchType.DELETE_PROCESS_INSTANCE && ended.failure().isEmpty();
  }

  private Partition of(int partitionId) {
    Partition partition = partitions.computeIfAbsent(partitionId, _ -> new Partition());
    List<Record> records = cluster.history().records(partitionId);
    while (partition.read < records.size()) read(partition, records.get(partition.read++));
    return partition;
  }

  private void read(Partition partition, Record record) {
    switch (record.content()) {
      case ElementEvent.ElementActivating(Place place, _, _) -> {
        var life = new Life();
        life.instanceKey = place.processInstanceKey();
        life.start = record.position();
        life.startMs = record.timestampMs();
        partition.lives.put(place.key(), life);
      }
      case ElementEvent.ElementCompleted(Place place) -> end(partition, place, record);
      case ElementEvent.ElementTerminated(Place place) -> end(partition, place, record);
      case BatchItemEnded ended when isDeletion(ended) -> {
        cluster.tally().count(What.INSTANCES_DELETED);
        partition
            .deletions
            .computeIfAbsent(ended.item().key(), _ -> new ArrayList<>())
            .add(record.position());
      }
      default -> {}
    }
  }

  private static void end(Partition partition, Place place, Record record) {
    Life life = partition.lives.get(place.key());
    life.end = record.position();
    life.endMs = record.timestampMs();
  }

  /// The process instances that have ended and are not deleted.
  List<Long> ended(int partitionId) {
    Partition partition = of(partitionId);
    var keys = new ArrayList<Long>();
    partition.lives.forEach(
        (key, life) -> {
          if (key == life.instanceKey && life.end != NEVER && !partition.deletions.containsKey(key))
            keys.add(key);
        });
    return keys;
  }

  /// A replica answers a search that is to see everything up to a position.
  void answered(int nodeId, int partitionId, long position) {
    cluster.tally().count(What.SEARCHES_ANSWERED);
    Content content = cluster.historyFile(nodeId, partitionId).content();
    if (content.position() < position)
      broken(nodeId, partitionId, "ends at %d, before %d".formatted(content.position(), position));
    check(nodeId, partitionId);
  }

  /// The rows are those of the records up to the file's position, but for its recorded gaps.
  void check(int nodeId, int partitionId) {
    Partition partition = of(partitionId);
    Content content = cluster.historyFile(nodeId, partitionId).content();
    int found = 0;
    for (var each : partition.lives.entrySet()) {
      Life life = each.getValue();
      Row row = content.rows().get(each.getKey());
      if (row != null) found++;
      long deleted =
          firstKnown(partition.deletions.getOrDefault(life.instanceKey, List.of()), content);
      String fault = fault(life, deleted, row, content);
      if (fault != null)
        broken(nodeId, partitionId, "has %s for %d, %s".formatted(row, each.getKey(), fault));
    }
    if (found != content.rows().size()) broken(nodeId, partitionId, "has rows of no record");
  }

  /// The first of these positions that is in no gap.
  private static long firstKnown(List<Long> positions, Content content) {
    for (long position : positions) if (!isInGap(position, content)) return position;
    return NEVER;
  }

  /// `null` if the row is right.
  private static String fault(Life life, long deleted, Row row, Content content) {
    long position = content.position();
    if (life.start > position) return row == null ? null : "which has not begun";
    if (deleted <= position) return row == null ? null : "which was deleted";
    if (isInGap(life.end, content)) return row == null ? null : "which ended in a gap";
    if (row == null) return "which is missing without a gap";
    if (row.endMs() != (life.end <= position ? life.endMs : 0)) return "whose end is another";
    boolean mayBeUnknown =
        content.gaps().stream().anyMatch(gap -> life.start <= gap.upTo() && life.end > gap.upTo());
    boolean isTrue = row.startMs() == life.startMs || (row.startMs() == 0 && mayBeUnknown);
    return isTrue ? null : "which began at " + life.startMs;
  }

  private static boolean isInGap(long position, Content content) {
    for (HistoryGap gap : content.gaps())
      if (position > gap.after() && position <= gap.upTo()) return true;
    return false;
  }

  /// A replica gives up what it lacks before a position: no other has more, up or down.
  void givenUp(int nodeId, int partitionId, long position) {
    cluster.tally().count(What.GAPS_RECORDED);
    long own = cluster.historyFile(nodeId, partitionId).content().position();
    if (!cluster.hasLostHistory()) broken(nodeId, partitionId, "has a gap, and nothing was lost");
    for (int other = 0; other < cluster.brokerCount(); other++) {
      HistoryFile file = cluster.historyFile(other, partitionId);
      if (!file.isDamaged && file.syncedPosition() > own)
        broken(
            nodeId,
            partitionId,
            "is given up from %d to %d, though broker %d has it up to %d"
                .formatted(own, position, other, file.syncedPosition()));
    }
  }

  /// A replica drops its log up to a position, which is far below the limit of what it holds.
  void logCut(int nodeId, int partitionId, long position) {
    if (cluster.historyFile(nodeId, partitionId).syncedPosition() < position)
      broken(nodeId, partitionId, "is not on the disk up to the checkpoint at " + position);
  }

  /// Thrown by the timeline: a stage that is being completed would swallow it.
  private void broken(int nodeId, int partitionId, String what) {
    var failure =
        new AssertionError(
            "the history of partition %d on broker %d %s".formatted(partitionId, nodeId, what));
    cluster
        .timeline()
        .in(
            0,
            () -> {
              throw failure;
            });
    throw failure;
  }
}
