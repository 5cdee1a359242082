package io.skep.partition;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.Outcome;
import io.skep.port.out.HistoryFeed;
import java.util.List;

/// What happens on a partition on its way to the history, from the moment on that there is one. It
/// then gets the [EarlyTurns]; if those were too many to keep, what is there by then is surveyed.
final class HistoryLine {
  /// Memory for early turns, which all partitions share.
  private static final long EARLY_BYTES = 8 << 20;

  private final int partitionId;
  private final HistoryFeed feed;
  private final EngineTurns turns;
  private final Withheld withheld;

  /// Changes in turn only, and once. A new partition has nothing to be surveyed.
  private volatile boolean isBegun;

  private final long earlyBytes;

  /// `null` once the history has begun, there were too many, or if none will begin. Used in turn.
  private EarlyTurns early;

  HistoryLine(PartitionOrigin origin, HistoryFeed feed, EngineTurns turns, Withheld withheld) {
    this.partitionId = origin.partitionId();
    this.earlyBytes = EARLY_BYTES / Math.max(partitionId, origin.messagePartitions());
    this.feed = feed;
    this.turns = turns;
    this.withheld = withheld;
    isBegun = feed.isOpen();
    keepEarly(0, null);
  }

  private void keepEarly(long position, HistoryFeed.Survey start) {
    early =
        isBegun || !feed.mayOpen()
            ? null
            : new EarlyTurns(partitionId, feed, earlyBytes, position, start);
  }

  boolean isBegun() {
    return isBegun;
  }

  /// In turn, before the commands of a log entry are run.
  void entry(int bytes) {
    if (early != null) early.countEntry(bytes);
  }

  /// In turn, after a command was run.
  void turn(Outcome outcome) {
    if (early != null && !early.countTurn(outcome.events())) early = null;
    if (!isBegun && early == null) return;
    // The list is the engine's and is used again.
    List<Event> events = List.copyOf(outcome.events());
    long position = turns.engine().position();
    long timeMs = turns.engine().nowMs();
    EarlyTurns keeping = early;
    if (keeping == null) withheld.add(() -> feed.accept(partitionId, position, timeMs, events));
    else withheld.add(() -> keeping.accept(position, timeMs, events));
  }

  /// The partition goes on from a checkpoint.
  void restored() {
    // Somebody may ask for the history meanwhile.
    turns.inTurn(
        () -> {
          if (feed.isOpen()) isBegun = true;
          keepEarly(turns.engine().position(), turns.survey());
        });
    // Not in turn: this may wait for an older survey, which needs turns.
    if (isBegun) survey();
  }

  /// Somebody asks for the history. On any thread.
  ///
  /// @return whether it begins with that
  boolean want() {
    if (isBegun) return false;
    feed.want();
    if (!feed.isOpen()) return false;
    boolean[] begins = {false};
    turns.inTurn(
        () -> {
          begins[0] = !isBegun;
          if (early != null) early.handOver();
          else if (begins[0]) survey();
          early = null;
          isBegun = true;
        });
    return begins[0];
  }

  private void survey() {
    feed.startAfter(partitionId, turns.engine().position(), turns.survey());
  }
}
