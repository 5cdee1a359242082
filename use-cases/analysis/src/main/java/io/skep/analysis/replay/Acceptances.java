package io.skep.analysis.replay;

import io.skep.domain.search.Wildcards;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The intended differences of a request, and which of them have matched something.
final class Acceptances {
  private final List<String> patterns;
  private final Set<String> used = new HashSet<>();

  /// @param patterns IDs in which `*` stands for any text
  Acceptances(List<String> patterns) {
    this.patterns = patterns.stream().distinct().toList();
  }

  /// Whether a pattern matches the ID. All that do count as used from now on.
  boolean accept(String id) {
    List<String> matching =
        patterns.stream()
            .filter(each -> Wildcards.matches(each.replace("\\", "\\\\").replace("?", "\\?"), id))
            .toList();
    used.addAll(matching);
    return !matching.isEmpty();
  }

  List<String> unused() {
    return patterns.stream().filter(each -> !used.contains(each)).toList();
  }
}
