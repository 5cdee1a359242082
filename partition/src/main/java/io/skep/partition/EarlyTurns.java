package io.skep.partition;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.decision.DecisionEvent.DecisionEvaluated;
import io.skep.domain.engine.variable.VariableEvent.Assignment;
import io.skep.domain.json.JsonObject;
import io.skep.port.out.HistoryFeed;
import java.util.ArrayList;
import java.util.List;

/// The turns of a partition since it was opened, kept in memory for a history that has not begun.
/// So what is run over gRPC before the first search is found by it.
final class EarlyTurns {
  /// An estimate of what an event takes with the small objects that it refers to.
  private static final int EVENT_BYTES = 100;

  /// The feed takes so many without waiting for a survey, which would need the engine meanwhile.
  private static final int MOST_TURNS = 8_000;

  private final int partitionId;
  private final HistoryFeed feed;

  /// Of the checkpoint that the turns come after; 0 and `null` if they are the partition's first.
  private final long startPosition;

  private final HistoryFeed.Survey start;

  private final List<Turn> committed = new ArrayList<>();
  private boolean isHandedOver;

  /// Changed in turn only.
  private long bytesLeft;

  private int turnsLeft = MOST_TURNS;

  private record Turn(long position, long timeMs, List<Event> events) {}

  /// @param maxBytes of memory, by an estimate
  EarlyTurns(
      int partitionId,
      HistoryFeed feed,
      long maxBytes,
      long startPosition,
      HistoryFeed.Survey start) {
    this.partitionId = partitionId;
    this.feed = feed;
    this.bytesLeft = maxBytes;
    this.startPosition = startPosition;
    this.start = start;
  }

  /// Counts a log entry: events refer to the texts and files that came with their commands.
  void countEntry(int bytes) {
    bytesLeft -= bytes;
  }

  /// Counts a turn, before it is committed.
  ///
  /// @return whether there is room for it
  boolean countTurn(List<Event> events) {
    JsonObject last = null;
    for (Event event : events) {
      bytesLeft -= EVENT_BYTES;
      // Expressions make values that no entry has brought.
      JsonObject document =
          switch (event) {
            case Assignment assignment -> assignment.document();
            case DecisionEvaluated evaluated -> evaluated.variables();
            default -> null;
          };
      if (document == null || isSame(document, last)) continue;
      bytesLeft -= document.text().length;
      last = document;
    }
    return bytesLeft >= 0 && turnsLeft-- > 0;
  }

  @SuppressWarnings("ReferenceEquality") // Equal ones take their room twice.
  private static boolean isSame(JsonObject one, JsonObject other) {
    return one == other;
  }

  /// Takes a turn once it is committed, which may be after [#handOver].
  synchronized void accept(long position, long timeMs, List<Event> events) {
    if (isHandedOver) feed.accept(partitionId, position, timeMs, events);
    else committed.add(new Turn(position, timeMs, events));
  }

  /// Gives the feed all turns, as if it had been open from the start.
  synchronized void handOver() {
    if (start != null) feed.startAfter(partitionId, startPosition, start);
    for (Turn turn : committed) feed.accept(partitionId, turn.position, turn.timeMs, turn.events);
    committed.clear();
    isHandedOver = true;
  }
}
