package io.skep.analysis.replay;

import io.skep.port.in.query.InstanceReplays.Difference;
import io.skep.port.in.query.InstanceReplays.Outcome;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One difference in one instance.
///
/// @param id equal in all instances that have the difference. Pipelines accept differences by their
///   IDs, so the form of an ID must not change
/// @param detail what applies to this instance only
record Finding(String id, Difference difference, @Nullable String detail) {
  /// Another value of a variable or of something else that an element shows.
  ///
  /// @param name such as `job type` or `header 'unit'`, unless it is a variable
  static Finding ofValue(
      Address at, String name, boolean isVariable, String description, String detail) {
    return new Finding(
        idOf(at, isVariable ? "variable/" + name : slug(name)),
        new Difference(
            Outcome.DIFFERENT_RESULT,
            null,
            description,
            at.processId(),
            at.elementId(),
            null,
            null,
            null,
            isVariable ? name : null,
            List.of()),
        detail);
  }

  static String idOf(Address at, String what) {
    return at.processId() + "/" + at.elementId() + "/" + what;
  }

  private static String slug(String name) {
    int quote = name.indexOf(" '");
    return quote < 0
        ? name.replace("'s ", " ").replace(' ', '-')
        : slug(name.substring(0, quote)) + "/" + name.substring(quote + 2, name.length() - 1);
  }

  String description() {
    return difference.description();
  }
}
