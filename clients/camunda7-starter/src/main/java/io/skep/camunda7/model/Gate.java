package io.skep.camunda7.model;

import java.util.Map;
import java.util.regex.Pattern;

/// The IDs of the tasks that the test support inserts so that an instance waits for `executeJob`.
public final class Gate {
  private static final Pattern SUFFIX = Pattern.compile("\\.gate-\\d+$");

  private Gate() {}

  /// Returns the ID of a gate before or behind an element.
  ///
  /// @param number 0 or more, and unique in the file
  public static String idFor(String elementId, int number) {
    return elementId + ".gate-" + number;
  }

  /// Returns a comparison for Skep's searches that matches at least an element and its gates.
  public static Map<String, String> comparisonFor(String elementId) {
    return Map.of("$like", elementId + "*");
  }

  /// Returns the element that a gate stands for. Any other ID is returned unchanged.
  public static String activityOf(String elementId) {
    return SUFFIX.matcher(elementId).replaceFirst("");
  }
}
