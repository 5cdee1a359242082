package io.skep.adapter.history.sql;

import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.port.out.history.HistoryException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Adds up the counts of equal groups for a statistics query, with a limit on their memory.
public final class GroupCounts {
  /// The limit for the characters of all groups, and the overhead that is counted per group.
  private static final int MOST_CHARS = 8_000_000;

  private static final int GROUP_CHARS = 32;

  private final Entity entity;
  private final Map<List<@Nullable Object>, Long> counts = new LinkedHashMap<>();
  private long chars;

  public GroupCounts(Entity entity) {
    this.entity = entity;
  }

  /// Adds to a group.
  ///
  /// @throws HistoryException if there are too many groups
  public void add(List<@Nullable Object> values, long count) {
    if (!counts.containsKey(values)) chars += GROUP_CHARS + charsOf(values);
    if (chars > MOST_CHARS)
      throw HistoryException.tooLarge(
          "Expected statistics that fit into one answer, but there are more than %d groups of %s: narrow the filter"
              .formatted(counts.size(), entity.path()));
    counts.merge(values, count, Long::sum);
  }

  /// Returns the groups in the order in which they were first added.
  public List<Tally.Group> toList() {
    return counts.entrySet().stream()
        .map(each -> new Tally.Group(each.getKey(), each.getValue()))
        .toList();
  }

  /// How much text the values of a group or a hit have, in UTF-16 units.
  public static long charsOf(List<?> values) {
    long chars = 0;
    for (Object value : values) {
      if (value instanceof String text) chars += text.length();
      else if (value instanceof List<?> texts) chars += texts.size() + charsOf(texts);
    }
    return chars;
  }
}
