package io.skep.domain.engine.operation.migration;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementEvent.ListenerReached;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Listener;
import io.skep.domain.engine.process.job.JobKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Carries an element instance's progress through its execution listeners over to the target of a
/// migration, which may have more, fewer or different listeners.
final class MigratedListeners {
  private MigratedListeners() {}

  /// Returns why the listeners prevent a migration to this element now, or `null` if they do not.
  static @Nullable String problemOf(ElementInstance self, Element to, Turn turn) {
    JobKind kind = underWay(self, self.element());
    if (kind == null) return null;
    List<Listener> before = self.element().node().listeners();
    String id = self.element().id();
    if (kind == JobKind.CANCEL_LISTENER && placeByType(self, before, to, turn) < 0)
      return "it is being cancelled and waits for listener '%s', and no cancel listener of the target process takes its place. Let the listener finish instead."
          .formatted(before.get(self.listener()).jobType().text());
    if (beginsAgain(self, turn)) return null;
    return ListenerProgress.of(self.listener(), before, to.node().listeners()).problem(id);
  }

  /// Updates an instance's position among its new listeners.
  ///
  /// @param self the instance after the migration
  /// @param from its element in the source
  static void move(ElementInstance self, Element from, Turn turn) {
    int reached = self.listener();
    if (reached < 0) return;
    List<Listener> before = from.node().listeners();
    int place =
        underWay(self, from) != null && !turn.replays(Replayed.UNMATCHED_LISTENERS)
            ? placeByType(self, before, self.element(), turn)
            : place(reached, before, self.element().node().listeners());
    if (place != reached) turn.append(new ListenerReached(self.key(), place));
  }

  /// Returns the kind of listener that an instance waits for, or `null` if it waits for none.
  private static @Nullable JobKind underWay(ElementInstance self, Element element) {
    List<Listener> listeners = element.node().listeners();
    if (self.listener() < 0 || self.listener() >= listeners.size()) return null;
    JobKind kind = listeners.get(self.listener()).kind();
    boolean waits =
        switch (self.state()) {
          case ACTIVATING -> true;
          case ACTIVATED -> false;
          case COMPLETING -> kind == JobKind.END_LISTENER;
          case TERMINATING -> kind == JobKind.CANCEL_LISTENER;
        };
    return waits ? kind : null;
  }

  private static int placeByType(
      ElementInstance self, List<Listener> before, Element to, Turn turn) {
    List<Listener> now = to.node().listeners();
    JobKind kind = before.get(self.listener()).kind();
    int[] places = ListenerProgress.placesOf(kind, now);
    if (places.length == 0) return kind == JobKind.END_LISTENER ? now.size() : -1;
    return beginsAgain(self, turn)
        ? places[0]
        : ListenerProgress.of(self.listener(), before, now).place();
  }

  /// Whether creating a listener's job failed. Resolving that incident restarts at the first
  /// listener.
  private static boolean beginsAgain(ElementInstance self, Turn turn) {
    if (self.part(PartKind.JOB) != 0) return false;
    for (long key : self.parts(PartKind.INCIDENT))
      if (turn.state().incidents().get(key).created().jobKey() == 0) return true;
    return false;
  }

  /// Maps the position by count: as many listeners of the event count as called as in the source.
  ///
  /// @param reached index in `before`; its size if all listeners were called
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
    // An element that has reached its end listeners has finished all earlier phases.
    return last < 0 && kind == JobKind.END_LISTENER ? now.size() : last;
  }
}
