package io.skep.domain.engine.element;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.element.ElementEvent.ListenerReached;
import io.skep.domain.engine.job.JobKind;
import java.util.List;

/// Finds out how far the listeners of an element are that goes on by another definition, which may
/// have more of them, fewer, or others.
public final class MigratedListeners {
  private MigratedListeners() {}

  /// Counts as many as told as were told before.
  ///
  /// @param self as it is in its new definition
  /// @param from what it was in its old one
  public static void move(ElementInstance self, Element from, Turn turn) {
    int reached = self.listener();
    if (reached < 0) return;
    int place = place(reached, from.node().listeners(), self.element().node().listeners());
    if (place != reached) turn.append(new ListenerReached(self.key(), place));
  }

  /// @param reached place in those of before; their number if all were told
  private static int place(int reached, List<Listener> before, List<Listener> now) {
    if (reached == before.size()) return now.size();
    JobKind kind = before.get(reached).kind();
    int told = 0;
    for (int i = 0; i <= reached; i++) if (before.get(i).kind() == kind) told++;
    int last = -1;
    for (int i = 0; i < now.size() && told > 0; i++) {
      if (now.get(i).kind() != kind) continue;
      last = i;
      told--;
    }
    // An element that has come to those who listen to its end has done all that comes before.
    return last < 0 && kind == JobKind.END_LISTENER ? now.size() : last;
  }
}
