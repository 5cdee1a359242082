package io.skep.adapter.history;

import io.skep.domain.engine.Event;
import io.skep.domain.view.Entity;
import io.skep.port.out.history.HistoryFeed.Backfill;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Fills in timers, buffered messages and message start events after a version that did not index
/// them has written the file. They are read from the state while turns continue; the history gets
/// no gap, and searches for other entities do not wait. Only the writer thread uses it.
final class TimerAndMessageBackfill {
  /// The entities that this class fills in.
  static final Set<Entity> ENTITIES = Set.of(Entity.TIMER, Entity.MESSAGE, Entity.MESSAGE_START);

  private boolean isLacking;
  private @Nullable Backfill survey;

  /// The survey may reflect turns up to this position. A crash can undo them until the writer has
  /// received them.
  private long surveyedUpTo;

  TimerAndMessageBackfill(boolean isLacking) {
    this.isLacking = isLacking;
  }

  boolean isLacking() {
    return isLacking;
  }

  /// Whether a survey has started and can continue immediately.
  boolean isUnderWay() {
    return isLacking && survey != null && survey.position() > 0;
  }

  /// Whether a file that is written up to a position needs no supplement after a restart.
  boolean isDoneAt(long position) {
    return !isLacking && position >= surveyedUpTo;
  }

  /// Reads the next slice of a survey, if items are missing.
  void step(@Nullable Backfill offered, Consumer<Event> events) {
    if (!isLacking || offered == null) return;
    survey = offered;
    if (offered.next(events)) return;
    surveyedUpTo = offered.position();
    drop();
  }

  /// Ends the backfill, because the items are complete or will be indexed in another way.
  void drop() {
    isLacking = false;
    survey = null;
  }
}
