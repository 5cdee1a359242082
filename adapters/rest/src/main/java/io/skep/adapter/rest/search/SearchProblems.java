package io.skep.adapter.rest.search;

import io.skep.http.Problem;
import org.jspecify.annotations.Nullable;

/// Problem responses for invalid properties of a search.
public final class SearchProblems {
  private SearchProblems() {}

  /// Returns the problem for a property with an invalid value.
  ///
  /// @param at the property, such as `filter.state`
  /// @param expected what it should have been
  public static Problem property(String at, String expected, Object found) {
    return because(at, "expected %s, but it is %s".formatted(expected, found));
  }

  static Problem because(String at, @Nullable String reason) {
    return Problem.unreadable("Request property [%s] cannot be parsed: %s".formatted(at, reason));
  }
}
