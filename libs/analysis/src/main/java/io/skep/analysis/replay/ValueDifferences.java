package io.skep.analysis.replay;

import static java.util.Objects.requireNonNull;

import io.skep.analysis.replay.Trace.Subject;
import io.skep.analysis.replay.Trace.Value;
import io.skep.domain.access.MaskedVariables;
import io.skep.port.in.query.InstanceReplays.Difference;
import io.skep.port.in.query.InstanceReplays.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The variables and [Outputs] that differ between a recording and its replay.
///
/// It compares each value that a variable takes in any scope, and the element that sets it. On the
/// same path, a worker or user therefore sees other variables only if there is a difference here.
final class ValueDifferences {
  private static final int MAX_SHOWN = 5;
  private static final int MAX_VALUE_CHARS = 100;

  private record Pair(Subject subject, @Nullable Value recorded, @Nullable Value replayed) {
    Value either() {
      return replayed != null ? replayed : requireNonNull(recorded);
    }

    /// Another collection is best described by its effects, and last by the items' positions.
    int rank() {
      if (subject.name().equals("loopCounter")) return 3;
      if (subject.name().equals(Tracer.ITEM)) return 2;
      return recorded == null || replayed == null ? 1 : 0;
    }
  }

  private final Recording recording;
  private final MaskedVariables masked;
  private final List<Pair> pairs = new ArrayList<>();

  /// Leaves out what belongs to an element that only one of the runs has.
  ///
  /// @param hasEnded whether the replay has ended; otherwise, it may yet set the missing values
  ValueDifferences(Recording recording, Trace replayed, boolean hasEnded, MaskedVariables masked) {
    this.recording = recording;
    this.masked = masked;
    Trace recorded = recording.trace();
    replayed
        .values()
        .forEach(
            (subject, value) -> {
              Value other = recorded.values().get(subject);
              boolean differs =
                  other == null ? isIn(recorded, subject, value) : !isSame(value, other);
              if (differs && (hasEnded || !replayed.isCollection(subject.at(), subject.name())))
                pairs.add(new Pair(subject, other, value));
            });
    recorded
        .values()
        .forEach(
            (subject, value) -> {
              if (hasEnded
                  && !replayed.values().containsKey(subject)
                  && isIn(replayed, subject, value)) pairs.add(new Pair(subject, value, null));
            });
    pairs.sort(Comparator.comparingInt(Pair::rank));
  }

  private static boolean isSame(Value one, Value other) {
    return one.writer().equals(other.writer())
        && Arrays.equals(one.bytes().get(), other.bytes().get());
  }

  private static boolean isIn(Trace trace, Subject subject, Value value) {
    return trace.steps().containsKey(subject.at()) && trace.steps().containsKey(value.writer());
  }

  boolean isEmpty() {
    return pairs.isEmpty();
  }

  /// The earliest difference; there must be one.
  Difference first() {
    Subject subject = pairs.getFirst().subject;
    Address at = pairs.getFirst().either().writer();
    String place = Comparison.name(recording, at);
    boolean isForWorker =
        subject.count() == 0
            && at.equals(subject.at())
            && recording.trace().values().containsKey(new Subject(at, Outputs.JOB_TYPE, false, 0));
    String format =
        !subject.isVariable()
            ? "The %s of %s differs."
            : isForWorker
                ? "The worker of %2$s gets another value of '%1$s'."
                : "The variable '%s' differs after %s.";
    return new Difference(
        Outcome.DIFFERENT_RESULT,
        null,
        format.formatted(subject.name(), place),
        at.processId(),
        at.elementId(),
        null,
        null,
        null,
        subject.isVariable() ? subject.name() : null,
        List.of());
  }

  /// Both values of the first differences; `null` if there are none.
  @Nullable String detail() {
    // An element can set the same value in several scopes.
    var parts = new LinkedHashSet<String>();
    for (int i = 0; i < Math.min(pairs.size(), MAX_SHOWN); i++) {
      Pair pair = pairs.get(i);
      boolean isElsewhere = !pair.either().writer().equals(pairs.getFirst().either().writer());
      String place = isElsewhere ? " at " + Comparison.name(recording, pair.either().writer()) : "";
      parts.add(
          "%s%s: %s instead of %s"
              .formatted(
                  pair.subject.name(),
                  place,
                  shown(pair, pair.replayed),
                  shown(pair, pair.recorded)));
    }
    if (pairs.size() > MAX_SHOWN) parts.add("and %d more".formatted(pairs.size() - MAX_SHOWN));
    return pairs.isEmpty() ? null : String.join("; ", parts);
  }

  private String shown(Pair pair, @Nullable Value value) {
    if (value == null) return "no value";
    String text =
        pair.subject.isVariable() && masked.has(pair.subject.name())
            ? MaskedVariables.MASK
            : Comparison.abbreviated(value.text(), MAX_VALUE_CHARS);
    boolean hasOtherWriter =
        pair.recorded != null
            && pair.replayed != null
            && !pair.recorded.writer().elementId().equals(pair.replayed.writer().elementId());
    return hasOtherWriter ? text + " from " + Comparison.name(recording, value.writer()) : text;
  }
}
