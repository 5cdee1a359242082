package io.skep.analysis.replay;

import static java.util.Objects.requireNonNull;

import io.skep.analysis.replay.Playback.Result;
import io.skep.analysis.replay.Trace.Subject;
import io.skep.analysis.replay.Trace.Value;
import io.skep.domain.access.MaskedVariables;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The variables and [Outputs] that differ between two runs.
///
/// It compares each value that a variable takes in any scope, and the element that sets it. On the
/// same path, a worker or user therefore sees other variables only if there is a difference here.
final class ValueDifferences {
  static final int MAX_VALUE_CHARS = 100;
  private static final int MAX_SHOWN = 5;

  /// The count of the value that an element gets as its input.
  private static final int INPUT = -1;

  /// The place of a value, by which it is found in the other run.
  ///
  /// @param writer set only for a variable in [#shifted], and an element that both runs have
  private record Slot(Subject subject, @Nullable Address writer) {}

  private record Pair(Subject subject, @Nullable Value before, @Nullable Value after) {
    Value either() {
      return after != null ? after : requireNonNull(before);
    }

    /// Another collection is best described by its effects, and last by the items' positions.
    int rank() {
      if (subject.name().equals("loopCounter")) return 3;
      if (subject.name().equals(Tracer.ITEM)) return 2;
      return before == null || after == null ? 1 : 0;
    }
  }

  private final ElementLabels labels;
  private final Result before;
  private final Result after;
  private final MaskedVariables masked;
  private final List<Pair> pairs = new ArrayList<>();

  /// The variables that are set by an element of only one run. Their values are matched by writer,
  /// because their positions differ.
  private final Set<Subject> shifted = new HashSet<>();

  /// Leaves out the scopes that only one of the runs has, and what a stopped run may yet set.
  ValueDifferences(ElementLabels labels, Result before, Result after, MaskedVariables masked) {
    this.labels = labels;
    this.before = before;
    this.after = after;
    this.masked = masked;
    for (Result run : List.of(before, after))
      run.trace()
          .values()
          .forEach(
              (subject, value) -> {
                if (!isShared(value.writer())) shifted.add(numbered(subject, 0));
              });
    Map<Slot, Value> old = slotsOf(before.trace());
    Map<Slot, Value> now = slotsOf(after.trace());
    now.forEach(
        (slot, value) -> {
          Value other = old.get(slot);
          if (other != null) addIfDifferent(slot.subject, other, value);
          else if (isMissingIn(before, slot.subject, value))
            addIfDifferent(slot.subject, hiddenBy(slot.subject, value, after), value);
        });
    old.forEach(
        (slot, value) -> {
          if (!now.containsKey(slot) && isMissingIn(after, slot.subject, value))
            addIfDifferent(slot.subject, value, hiddenBy(slot.subject, value, before));
        });
    pairs.sort(Comparator.comparingInt(Pair::rank));
  }

  private boolean isShared(Address at) {
    return before.trace().steps().containsKey(at) && after.trace().steps().containsKey(at);
  }

  private static Subject numbered(Subject subject, int count) {
    return new Subject(subject.at(), subject.name(), subject.isVariable(), count);
  }

  private Map<Slot, Value> slotsOf(Trace trace) {
    var slots = new LinkedHashMap<Slot, Value>();
    var counts = new HashMap<Slot, Integer>();
    trace
        .values()
        .forEach(
            (subject, value) -> {
              if (trace.inputs().containsKey(subject)) {
                slots.put(new Slot(numbered(subject, INPUT), null), value);
              } else if (isShared(subject.at())) {
                Subject first = numbered(subject, 0);
                Address writer =
                    shifted.contains(first) && isShared(value.writer()) ? value.writer() : null;
                int count = counts.merge(new Slot(first, writer), 1, Integer::sum) - 1;
                slots.put(new Slot(numbered(subject, count), writer), value);
              }
            });
    return slots;
  }

  /// What an element of only one run sets counts if it overwrites a variable of both.
  private boolean isMissingIn(Result run, Subject subject, Value value) {
    if (!isShared(subject.at())) return false;
    if (isShared(value.writer())) return run.isFinal(value.writer());
    return run.stop() == null && run.trace().values().containsKey(numbered(subject, 0));
  }

  /// What an element would see without an input that only this run gives it.
  private static @Nullable Value hiddenBy(Subject subject, Value input, Result run) {
    if (subject.count() != INPUT) return null;
    return run.trace()
        .inputs()
        .getOrDefault(numbered(subject, 0), Optional.empty())
        .map(outer -> new Value(outer.bytes(), input.writer()))
        .orElse(null);
  }

  private void addIfDifferent(Subject subject, @Nullable Value old, @Nullable Value now) {
    if (old != null && now != null && isSame(old, now)) return;
    Address at = subject.at();
    boolean isOpenCollection =
        after.trace().isCollection(at, subject.name())
            && !(before.isFinal(at) && after.isFinal(at));
    if (!isOpenCollection) pairs.add(new Pair(subject, old, now));
  }

  private boolean isSame(Value one, Value other) {
    return (one.writer().equals(other.writer()) || !isShared(one.writer()))
        && Arrays.equals(one.bytes().get(), other.bytes().get());
  }

  /// The earliest first. A difference that repeats is given once.
  List<Finding> all() {
    var found = new ArrayList<Finding>();
    var seen = new HashSet<List<Object>>();
    for (Pair pair : pairs) {
      Address at = pair.either().writer();
      Subject subject = pair.subject;
      if (seen.add(List.of(at.processId(), at.elementId(), subject.name(), subject.isVariable())))
        found.add(findingOf(pair));
    }
    return found;
  }

  private Finding findingOf(Pair pair) {
    Subject subject = pair.subject;
    Address at = pair.either().writer();
    boolean isForWorker =
        subject.count() == INPUT
            && before.trace().values().containsKey(new Subject(at, Outputs.JOB_TYPE, false, 0));
    String format =
        !subject.isVariable()
            ? "The %s of %s differs."
            : isForWorker
                ? "The worker of %2$s gets another value of '%1$s'."
                : "The variable '%s' differs after %s.";
    String description = format.formatted(subject.name(), labels.of(at));
    return Finding.ofValue(at, subject.name(), subject.isVariable(), description, textOf(pair, ""));
  }

  /// Both values of the first differences; `null` if there are none.
  @Nullable String detail() {
    // An element can set the same value in several scopes.
    var parts = new LinkedHashSet<String>();
    for (int i = 0; i < Math.min(pairs.size(), MAX_SHOWN); i++) {
      Address writer = pairs.get(i).either().writer();
      boolean isElsewhere = !writer.equals(pairs.getFirst().either().writer());
      parts.add(textOf(pairs.get(i), isElsewhere ? " at " + labels.of(writer) : ""));
    }
    if (pairs.size() > MAX_SHOWN) parts.add("and %d more".formatted(pairs.size() - MAX_SHOWN));
    return pairs.isEmpty() ? null : String.join("; ", parts);
  }

  private String textOf(Pair pair, String place) {
    return "%s%s: %s instead of %s"
        .formatted(pair.subject.name(), place, shown(pair, pair.after), shown(pair, pair.before));
  }

  private String shown(Pair pair, @Nullable Value value) {
    if (value == null) return "no value";
    String text =
        pair.subject.isVariable() && masked.has(pair.subject.name())
            ? MaskedVariables.MASK
            : Comparison.abbreviated(value.text(), MAX_VALUE_CHARS);
    boolean hasOtherWriter =
        pair.before != null
            && pair.after != null
            && !pair.before.writer().elementId().equals(pair.after.writer().elementId());
    return hasOtherWriter ? text + " from " + labels.of(value.writer()) : text;
  }
}
