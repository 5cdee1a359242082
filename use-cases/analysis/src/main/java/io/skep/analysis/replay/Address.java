package io.skep.analysis.replay;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Identifies an element instance without its key, so that it can be found in another run.
///
/// @param elementId equals `processId` for the process itself
/// @param items of the multi-instance activities that contain it, outermost first, including those
///   of calling processes. Each is JSON, with a count among the equal items of its collection
/// @param occurrence how many instances with the same other components started before it
record Address(String processId, String elementId, List<String> items, int occurrence) {
  /// Gives addresses to the element instances of one run, in the order of their starts.
  static final class Counter {
    private record Item(Address body, String json) {}

    private final Map<Object, Integer> counts = new HashMap<>();

    /// @param parent its scope or call activity; `null` for the root
    /// @param item `null` unless it is an iteration; empty if that gets no item
    Address next(
        @Nullable Address parent, String processId, String elementId, @Nullable String item) {
      List<String> items = parent == null ? List.of() : parent.items;
      if (parent != null && item != null)
        items =
            Stream.concat(items.stream(), Stream.of(item + "#" + count(new Item(parent, item))))
                .toList();
      return new Address(
          processId, elementId, items, count(new Address(processId, elementId, items, 0)));
    }

    private int count(Object key) {
      return counts.merge(key, 1, Integer::sum) - 1;
    }
  }
}
