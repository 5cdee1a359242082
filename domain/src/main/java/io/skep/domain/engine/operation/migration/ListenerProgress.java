package io.skep.domain.engine.operation.migration;

import io.skep.domain.engine.process.element.model.Listener;
import io.skep.domain.engine.process.job.JobKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// An element's position among its listeners in the target of a migration. A listener is matched by
/// its job type or, if that type is gone, by its position among the listeners of the same event.
///
/// @param place index in the target's listeners of the last listener that was called, -1 if none
///   was
/// @param overtaken a listener that would be skipped, because the target puts it before one that
///   was already called; `null` if there is none
record ListenerProgress(int place, @Nullable Listener overtaken) {

  /// Finds the position in the target.
  ///
  /// @param reached index in `before` of the listener that was called last
  static ListenerProgress of(int reached, List<Listener> before, List<Listener> now) {
    JobKind kind = before.get(reached).kind();
    int[] sources = placesOf(kind, before);
    int[] matches = match(sources, before, now);
    int place = -1;
    for (int i = 0; i < sources.length; i++)
      if (sources[i] <= reached) place = Math.max(place, matches[i]);
    for (int i = 0; i < sources.length; i++)
      if (sources[i] > reached && matches[i] >= 0 && matches[i] < place)
        return new ListenerProgress(place, now.get(matches[i]));
    return new ListenerProgress(place, null);
  }

  /// Returns the target's listener for one of the source, or `null` if it was removed.
  ///
  /// @param index in `before`
  static @Nullable Listener counterpart(int index, List<Listener> before, List<Listener> now) {
    int[] sources = placesOf(before.get(index).kind(), before);
    int match = match(sources, before, now)[Arrays.binarySearch(sources, index)];
    return match < 0 ? null : now.get(match);
  }

  /// Returns the indexes of the listeners of one event, ascending.
  static int[] placesOf(JobKind kind, List<Listener> listeners) {
    return IntStream.range(0, listeners.size())
        .filter(i -> listeners.get(i).kind() == kind)
        .toArray();
  }

  /// Returns the index in `now` for each source listener, -1 if it was removed.
  private static int[] match(int[] sources, List<Listener> before, List<Listener> now) {
    int[] targets = placesOf(before.get(sources[0]).kind(), now);
    var free = new ArrayList<>(Arrays.stream(targets).boxed().toList());
    int[] matches = new int[sources.length];
    for (int i = 0; i < sources.length; i++) {
      String type = before.get(sources[i]).jobType().text();
      matches[i] =
          free.stream()
              .filter(j -> now.get(j).jobType().text().equals(type))
              .findFirst()
              .orElse(-1);
      free.remove(Integer.valueOf(matches[i]));
    }
    for (int i = 0; i < Math.min(sources.length, targets.length); i++)
      if (matches[i] < 0 && free.contains(targets[i])) matches[i] = targets[i];
    return matches;
  }

  /// Why the element cannot be migrated now, `null` if it can.
  @Nullable String problem(String elementId) {
    if (overtaken == null) return null;
    return "listeners of active element with id '%s' are under way, and the target process puts listener '%s' before one that has been asked, so it would be skipped. Keep their order, or migrate when they are done."
        .formatted(elementId, overtaken.jobType().text());
  }
}
