package io.skep.adapter.rest.search;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.domain.limit.Limit;
import java.util.Set;

/// Counts the conditions and values of a filter of any entity.
final class FilterLimits {
  private static final Set<String> LISTS = Set.of("$in", "$notIn", "$inIgnoreCase");

  private int conditions;
  private int values;

  private FilterLimits() {}

  /// @throws io.skep.domain.limit.LimitExceededException if there are too many of either
  static void check(JsonNode filter) {
    var counts = new FilterLimits();
    counts.count(filter);
    Limit.FILTER_CONDITIONS.check(counts.conditions);
    Limit.FILTER_VALUES.check(counts.values);
  }

  private void count(JsonNode said) {
    if (said.isEmpty()) {
      // A plain value, or an empty alternative.
      conditions++;
      return;
    }
    if (said.isArray()) said.forEach(this::count);
    for (var each : said.properties()) {
      if (LISTS.contains(each.getKey())) {
        conditions++;
        values += each.getValue().size();
      } else {
        count(each.getValue());
      }
    }
  }
}
