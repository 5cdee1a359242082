package io.skep.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.admin.export.ExportCommand;
import io.skep.simulation.Tally.What;

/// The system that the exporter sends records to, whichever broker it runs on. Each has to arrive
/// at least once, and first arrivals in the order of their partition.
final class ExportTarget {
  private final History history;
  private final Tally tally;

  /// The last position that has arrived, by partition from 1.
  private final int[] arrived;

  private int outages;

  ExportTarget(int partitionCount, History history, Tally tally) {
    this.history = history;
    this.tally = tally;
    this.arrived = new int[partitionCount + 1];
  }

  /// What exporters say of themselves is not exported.
  static boolean isExported(Object content) {
    return !(content instanceof ExportCommand);
  }

  void goAway() {
    outages++;
  }

  void comeBack() {
    outages = Math.max(0, outages - 1);
  }

  void stay() {
    outages = 0;
  }

  boolean isAway() {
    return outages > 0;
  }

  void take(int partitionId, int position) {
    if (position <= arrived[partitionId]) {
      tally.count(What.RECORDS_REPEATED);
      return;
    }
    int awaited = awaited(partitionId);
    assertTrue(
        position == awaited,
        () ->
            "partition %d: record %d was exported, but not %d before it"
                .formatted(partitionId, position, awaited));
    arrived[partitionId] = position;
  }

  /// The position that has to come next, 0 if all are there.
  int awaited(int partitionId) {
    var records = history.records(partitionId);
    for (int at = arrived[partitionId]; at < records.size(); at++)
      if (isExported(records.get(at).content())) return at + 1;
    return 0;
  }
}
