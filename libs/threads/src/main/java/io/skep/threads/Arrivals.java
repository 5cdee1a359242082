package io.skep.threads;

import java.util.ArrayDeque;
import java.util.Queue;

/// What an event loop reads at once, and what follows from it. The loop hands requests over one by
/// one; were each followed up at once, a partition would put the first into the log alone, and all
/// others would wait for that write to disk. So the loop says when it begins to hand over and when
/// it has ended, and then everything is followed up together: first what requests ask for, then,
/// once for all of it, what is costly.
///
/// By thread, as an event loop is one, so that nothing between connections and a partition's log
/// needs to know.
public final class Arrivals {
  /// What follows may bring more of its kind, and connections must not wait for all of that.
  private static final int MOST_AT_ONCE = 100;

  /// Commands, more or less. A partition refuses some if it has a few times as many before it.
  private static final int PLENTY = 200;

  private static final ThreadLocal<Arrivals> OF_THREAD = ThreadLocal.withInitial(Arrivals::new);

  private final Queue<Runnable> afterwards = new ArrayDeque<>();
  private final Queue<Runnable> last = new ArrayDeque<>();
  private boolean open;

  /// How often something was left since it began.
  private int count;

  private Arrivals() {}

  /// This thread hands over what has come, and calls [#end] then, whatever happens.
  public static void begin() {
    var arrivals = OF_THREAD.get();
    arrivals.open = true;
    arrivals.count = 0;
  }

  /// Does what was left for then. Some of what comes of it may be left for the next time.
  public static void end() {
    var arrivals = OF_THREAD.get();
    try {
      arrivals.doAll(arrivals.afterwards);
      arrivals.doAll(arrivals.last);
      // Most of what comes last tells somebody something.
      arrivals.doAll(arrivals.afterwards);
    } finally {
      arrivals.open = false;
    }
  }

  /// Whether enough has come for this time, so that the rest should stay where it is until [#end].
  public static boolean arePlenty() {
    return OF_THREAD.get().count >= PLENTY;
  }

  /// Whether this thread has something to do at the next [#end], which should come soon.
  public static boolean isLeft() {
    var arrivals = OF_THREAD.get();
    return !arrivals.afterwards.isEmpty() || !arrivals.last.isEmpty();
  }

  /// Leaves something for when this thread has handed over all that has come. The same thing is
  /// done once.
  ///
  /// @return whether it will be done then; if not, nothing is being handed over
  public static boolean whenOver(Runnable action) {
    var arrivals = OF_THREAD.get();
    return arrivals.leave(arrivals.afterwards, action);
  }

  /// Leaves something for when all is done that was left by [#whenOver]. The same thing is done
  /// once.
  ///
  /// @return whether it will be done then; if not, nothing is being handed over
  public static boolean atLast(Runnable action) {
    var arrivals = OF_THREAD.get();
    return arrivals.leave(arrivals.last, action);
  }

  private boolean leave(Queue<Runnable> actions, Runnable action) {
    if (!open) return false;
    count++;
    if (!actions.contains(action)) actions.add(action);
    return true;
  }

  /// Should one fail, the rest is done the next time.
  private void doAll(Queue<Runnable> actions) {
    for (int i = 0; i < MOST_AT_ONCE && !actions.isEmpty(); i++) actions.remove().run();
  }
}
