package io.skep.domain.engine.process.timer;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.due.DueIndex;
import io.skep.domain.engine.kernel.due.DueIndex.Due;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementInstanceTable;
import io.skep.domain.engine.process.element.PartKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Finds the timers of calling and called instances that compete with a timer and were due before
/// it. They must fire first, also if it is not the turn of their process.
@NullMarked
public final class EarlierTimers {
  private EarlierTimers() {}

  /// The earlier timers around and inside the element of a due timer, the earliest first.
  public static List<Due> of(Due due, Turn turn) {
    Timer timer = turn.state().timers().get(due.key());
    if (timer == null) return List.of();
    ElementInstanceTable elements = turn.state().elements();
    ElementInstance holder = elements.get(timer.elementInstanceKey());
    var earlier = new ArrayList<Due>();
    for (long key = holder.aroundKey(); key != 0; key = elements.get(key).aroundKey())
      collect(elements.get(key), due, earlier, turn);
    var left = new ArrayDeque<>(List.of(holder));
    while (!left.isEmpty()) {
      ElementInstance at = left.removeLast();
      collect(at, due, earlier, turn);
      if (at.calledKey() != 0) left.add(elements.get(at.calledKey()));
      for (long key = at.firstChild(); key != 0; key = left.getLast().nextSibling())
        left.add(elements.get(key));
    }
    earlier.sort(Comparator.comparingLong(Due::atMs).thenComparingLong(Due::key));
    return Collections.unmodifiableList(earlier);
  }

  private static void collect(ElementInstance at, Due than, List<Due> earlier, Turn turn) {
    for (int i = 0; i < at.partCount(); i++) {
      if (at.partKind(i) != PartKind.TIMER) continue;
      long key = at.partKey(i);
      long atMs = Timers.scheduledAtMs(turn.state().timers().get(key), turn);
      boolean isEarlier = atMs < than.atMs() || (atMs == than.atMs() && key < than.key());
      if (isEarlier && turn.state().due().hasTimer(atMs, key))
        earlier.add(new Due(atMs, DueIndex.Kind.TIMER, key));
    }
  }
}
