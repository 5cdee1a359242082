package io.skep.analysis.scenario;

import static io.skep.analysis.scenario.Check.HasPath.GAP;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Compares the path of an instance with an expected path, which may have gaps.
final class Paths {
  /// How many elements are shown before and after a difference.
  private static final int CONTEXT = 6;

  private Paths() {}

  /// Returns the first difference, or `null` if the paths match.
  static @Nullable String difference(List<String> expected, List<String> actual) {
    int at = 0;
    int from = 0;
    while (from < expected.size()) {
      boolean followsGap = expected.get(from).equals(GAP);
      if (followsGap) from++;
      int length = expected.subList(from, expected.size()).indexOf(GAP);
      boolean isLast = length < 0;
      List<String> run = expected.subList(from, isLast ? expected.size() : from + length);
      if (followsGap) at = startOf(run, actual, at, isLast);
      for (String id : run) {
        if (at == actual.size() || !actual.get(at).equals(id))
          return describe(expected, from, actual, at);
        at++;
        from++;
      }
    }
    return at == actual.size() ? null : describe(expected, from, actual, at);
  }

  /// Where the elements after a gap match. If they match nowhere, where most of them do.
  private static int startOf(List<String> run, List<String> actual, int from, boolean isLast) {
    List<String> rest = actual.subList(from, actual.size());
    for (int length = run.size(); length > 0; length--) {
      List<String> prefix = run.subList(0, length);
      int found =
          isLast
              ? Collections.lastIndexOfSubList(rest, prefix)
              : Collections.indexOfSubList(rest, prefix);
      if (found >= 0) return from + found;
    }
    return run.isEmpty() && !isLast ? from : actual.size();
  }

  private static String describe(List<String> expected, int from, List<String> actual, int at) {
    String wanted = from == expected.size() ? "to end" : "to enter '" + expected.get(from) + "'";
    String was = at == actual.size() ? "it ends there" : "it enters '" + actual.get(at) + "'";
    String sentence;
    if (from > 0 && expected.get(from - 1).equals(GAP))
      sentence = "Expected the path %s, but it does not".formatted(wanted);
    else if (at == 0) sentence = "Expected the path %s first, but %s".formatted(wanted, was);
    else
      sentence =
          "Expected the path %s after '%s', but %s".formatted(wanted, actual.get(at - 1), was);
    return "%s\n  expected: %s\n  actual:   %s"
        .formatted(sentence, around(expected, from), around(actual, at));
  }

  /// The part of a path near an index.
  static String around(List<String> path, int index) {
    int from = Math.max(0, Math.min(index - CONTEXT, path.size() - 2 * CONTEXT));
    int to = Math.min(path.size(), from + 2 * CONTEXT);
    var shown = new ArrayList<>(path.subList(from, to));
    if (from > 0) shown.addFirst("(%d more)".formatted(from));
    if (to < path.size()) shown.add("(%d more)".formatted(path.size() - to));
    return String.join(" > ", shown);
  }
}
