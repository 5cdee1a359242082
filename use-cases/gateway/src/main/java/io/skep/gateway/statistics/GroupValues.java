package io.skep.gateway.statistics;

import io.skep.domain.engine.Rejection;
import io.skep.domain.search.NumberTexts;
import io.skep.domain.search.QueryRejectedException;
import io.skep.port.in.query.TimeStatistics;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Counts how often the values of a variable occur, and chooses those that get a group. Equal
/// numbers are one value. Not thread-safe.
final class GroupValues {
  /// The limit for the characters of all values, and the overhead that is counted per value.
  private static final int MAX_CHARS = 8_000_000;

  private static final int VALUE_CHARS = 32;

  /// By the normalized text.
  private final TreeMap<String, Counted> values = new TreeMap<>();

  private long chars;

  /// How often a value occurs, with one of its texts.
  private record Counted(String text, long count) {
    Counted plus(Counted other) {
      return new Counted(text, count + other.count);
    }
  }

  /// @param json the value
  /// @throws QueryRejectedException if there are too many values
  void add(String json, long count) {
    String key = NumberTexts.normalized(json);
    if (!values.containsKey(key)) chars += VALUE_CHARS + json.length();
    if (chars > MAX_CHARS)
      throw new QueryRejectedException(
          Rejection.Reason.INVALID_ARGUMENT,
          "Expected fewer values to group by, but there are more than %d: narrow the filter"
              .formatted(values.size()));
    values.merge(key, new Counted(json, count), Counted::plus);
  }

  /// The most frequent first.
  List<String> frequent() {
    return values.values().stream()
        .sorted(Comparator.comparingLong(Counted::count).reversed())
        .limit(TimeStatistics.MAX_GROUP_VALUES)
        .map(Counted::text)
        .toList();
  }

  /// Pages follow the texts, because an order by frequency would change while instances run.
  List<String> pageAfter(String after) {
    return values.tailMap(after, false).values().stream()
        .limit(TimeStatistics.GROUP_PAGE_VALUES)
        .map(Counted::text)
        .toList();
  }

  /// Selects the page that follows [#pageAfter]; `null` if that is the last one.
  @Nullable String next(String after) {
    List<String> page = pageAfter(after);
    String last = page.isEmpty() ? after : NumberTexts.normalized(page.getLast());
    return values.higherKey(last) == null ? null : last;
  }
}
