package io.skep.partition;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.Outcome;
import io.skep.port.out.HistoryFeed;
import java.util.List;

/// What happens on a partition on its way to the history, from the moment on that there is one:
/// what is there by then is surveyed.
final class HistoryLine {
  private final int partitionId;
  private final HistoryFeed feed;
  private final EngineTurns turns;
  private final Withheld withheld;

  /// Changes in turn only, and once. A new partition has nothing to be surveyed.
  private volatile boolean isBegun;

  HistoryLine(int partitionId, HistoryFeed feed, EngineTurns turns, Withheld withheld) {
    this.partitionId = partitionId;
    this.feed = feed;
    this.turns = turns;
    this.withheld = withheld;
    isBegun = feed.isOpen();
  }

  boolean isBegun() {
    return isBegun;
  }

  /// In turn, after a command was run.
  void turn(Outcome outcome) {
    if (!isBegun) return;
    // The list is the engine's and is used again.
    List<Event> events = List.copyOf(outcome.events());
    long position = turns.engine().position();
    long timeMs = turns.engine().nowMs();
    withheld.add(() -> feed.accept(partitionId, position, timeMs, events));
  }

  /// The partition goes on from a checkpoint.
  void restored() {
    // Somebody may ask for the history meanwhile.
    turns.inTurn(
        () -> {
          if (feed.isOpen()) isBegun = true;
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
          if (begins[0]) survey();
          isBegun = true;
        });
    return begins[0];
  }

  private void survey() {
    feed.startAfter(partitionId, turns.engine().position(), turns.survey());
  }
}
