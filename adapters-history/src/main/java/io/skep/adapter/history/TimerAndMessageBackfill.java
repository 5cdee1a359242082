package io.skep.adapter.history;

import io.skep.domain.engine.Event;
import io.skep.domain.view.Entity;
import io.skep.port.out.history.HistoryFeed.Backfill;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Fills in timers, kept messages and message start events after a version without them has written
/// the file. They are read from the state while turns go on; the history gets no gap, and other
/// searches do not wait. For the writing thread.
final class TimerAndMessageBackfill {
  /// What it fills in.
  static final Set<Entity> ENTITIES = Set.of(Entity.TIMER, Entity.MESSAGE, Entity.MESSAGE_START);

  private boolean isLacking;
  private @Nullable Backfill survey;

  /// The survey may have told of turns up to here, which a crash can take back until they are
  /// taken.
  private long surveyedUpTo;

  TimerAndMessageBackfill(boolean isLacking) {
    this.isLacking = isLacking;
  }

  boolean isLacking() {
    return isLacking;
  }

  /// Whether there is a survey to go on with at once.
  boolean isUnderWay() {
    return isLacking && survey != null && survey.position() > 0;
  }

  /// Whether a file that is written up to a position needs no supplement after a restart.
  boolean isDoneAt(long position) {
    return !isLacking && position >= surveyedUpTo;
  }

  /// Takes a slice of a survey, if something is lacking.
  void step(@Nullable Backfill offered, Consumer<Event> events) {
    if (!isLacking || offered == null) return;
    survey = offered;
    if (offered.next(events)) return;
    surveyedUpTo = offered.position();
    drop();
  }

  /// Nothing is lacking any more, or it comes another way.
  void drop() {
    isLacking = false;
    survey = null;
  }
}
