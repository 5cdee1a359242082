package io.skep.analysis.explain;

import io.skep.port.in.query.InstanceExplanations.Evaluated;
import io.skep.port.in.query.InstanceExplanations.Outcome;
import io.skep.port.in.query.InstanceExplanations.Read;
import io.skep.port.in.query.InstanceExplanations.ReadState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// An evaluated expression, with statements about the variables that it has read.
///
/// @param mistyped `null` unless the expression has failed because of one value's type
record Finding(Slot slot, Evaluated evaluated, @Nullable Mistyped mistyped) {
  /// Of a value within a sentence.
  private static final int MAX_CHARS = 60;

  /// A value that has to be of another type.
  ///
  /// @param needed such as `a number`
  record Mistyped(Read read, String needed) {}

  /// Whether it is FEEL, and the element has reached it.
  boolean isComputed() {
    return !slot.isStatic() && evaluated.outcome() != Outcome.NOT_EVALUATED;
  }

  boolean hasFailed() {
    return evaluated.outcome() == Outcome.FAILED;
  }

  /// Whether the caller may not know its result, nor whether it has failed.
  boolean isMasked() {
    return evaluated.outcome() == Outcome.MASKED;
  }

  /// What is wrong with its variables, such as `amount is missing`.
  List<String> faults() {
    var faults = new ArrayList<String>();
    if (mistyped != null)
      faults.add(
          "%s is %s, not %s"
              .formatted(mistyped.read().name(), typed(mistyped.read()), mistyped.needed()));
    for (Read read : evaluated.reads())
      if (read.state() == ReadState.MISSING) faults.add(missing(read));
      else if (isNull(read)) faults.add(read.name() + " is null");
    return faults;
  }

  /// The variables that keep the caller from seeing its result, such as `salary is masked`.
  List<String> masks() {
    return evaluated.reads().stream()
        .filter(read -> read.state() == ReadState.MASKED)
        .map(read -> read.name() + " is masked")
        .toList();
  }

  /// The values of its other variables, such as `limit is 100`.
  List<String> values() {
    return evaluated.reads().stream()
        .filter(read -> read.state() == ReadState.FOUND && !isNull(read))
        .filter(read -> mistyped == null || !read.equals(mistyped.read()))
        .map(read -> read.name() + " is " + shortened(read))
        .toList();
  }

  /// Joins statements to the beginning of a sentence.
  static String joined(List<String> statements) {
    int last = statements.size() - 1;
    return last < 1
        ? String.join("", statements)
        : String.join(", ", statements.subList(0, last)) + " and " + statements.getLast();
  }

  private static boolean isNull(Read read) {
    return "null".equals(read.value());
  }

  private static String missing(Read read) {
    String closest = read.closestName();
    return read.name()
        + " is missing"
        + (closest == null ? "" : " (did you mean " + closest + "?)");
  }

  private static String typed(Read read) {
    String value = shortened(read);
    return switch (value.charAt(0)) {
      case '"' -> "the text " + value;
      case '[' -> "the list " + value;
      case '{' -> "the object " + value;
      case 't', 'f' -> value;
      default -> "the number " + value;
    };
  }

  private static String shortened(Read read) {
    return Reads.abbreviated(Objects.requireNonNull(read.value()), MAX_CHARS);
  }
}
