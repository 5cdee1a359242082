package io.skep.analysis.explain;

import static java.util.Objects.requireNonNullElse;

import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.field.Hit;
import io.skep.port.in.query.InstanceExplanations.StepKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The order in which the elements of an instance started, stopped at incidents and ended.
final class ElementOrder {
  private static final long RANK_OF_VARIABLES = 1;

  /// Inner elements have higher keys and end first.
  private static final long RANK_OF_ENDS = Long.MAX_VALUE;

  /// Starts and incidents, by their keys.
  private final NavigableMap<Long, Moment> keyed = new TreeMap<>();

  private final Map<Long, Moment> ends = new HashMap<>();
  private final NavigableSet<Moment> all = new TreeSet<>();

  ElementOrder(InstanceHistory history, Models models) {
    var lastWithin = new HashMap<Long, Long>();
    for (Run run : history.runs().values()) {
      keyed.put(run.key(), new Moment(run.key(), run.startMs(), 0, StepKind.STARTED, run.key()));
      for (Run scope : history.scopesOf(run)) lastWithin.merge(scope.key(), run.key(), Math::max);
    }
    for (Hit incident : history.incidents()) {
      Run run = history.runs().get(InstanceHistory.elementKeyOf(incident));
      if (run == null) continue;
      long timeMs = requireNonNullElse(IncidentFields.CREATION_TIME.of(incident), 0L);
      keyed.put(incident.id(), new Moment(incident.id(), timeMs, 0, StepKind.INCIDENT, run.key()));
      for (Run scope : history.scopesOf(run))
        lastWithin.merge(scope.key(), incident.id(), Math::max);
    }
    for (Run run : history.runs().values()) {
      if (!run.hasEnded()) continue;
      Moment before = lastBefore(lastWithin.getOrDefault(run.key(), run.key()), run.endMs());
      long rank = RANK_OF_ENDS - run.key();
      Run next = startedByCondition(run, history, models);
      if (next != null) {
        // What made the condition true may be any other step of this millisecond, so it ends last.
        long latestKey = lastBefore(before.afterKey(), run.endMs() + 1).afterKey();
        before = at(Math.max(before.afterKey(), Math.min(latestKey, next.key() - 1)));
        rank = RANK_OF_ENDS;
      }
      StepKind kind = run.isCompleted() ? StepKind.COMPLETED : StepKind.TERMINATED;
      long timeMs = Math.max(run.endMs(), before.timeMs());
      ends.put(run.key(), new Moment(before.afterKey(), timeMs, rank, kind, run.key()));
    }
    all.addAll(keyed.values());
    all.addAll(ends.values());
  }

  /// The element that started because a condition ended this one.
  private static @Nullable Run startedByCondition(Run run, InstanceHistory history, Models models) {
    List<String> ids = models.startedByCondition(run);
    if (ids.isEmpty()) return null;
    for (Run each : history.runs().tailMap(run.key(), false).values())
      if (each.scopeKey() == run.scopeKey()
          && each.startMs() >= run.endMs()
          && ids.contains(each.elementId())) return each;
    return null;
  }

  NavigableSet<Moment> all() {
    return all;
  }

  /// The start of an element or the incident with this key, or else the last one before it.
  Moment at(long key) {
    var entry = keyed.floorEntry(key);
    return (entry == null ? keyed.firstEntry() : entry).getValue();
  }

  /// The first start or incident after this key.
  @Nullable Moment after(long key) {
    var entry = keyed.higherEntry(key);
    return entry == null ? null : entry.getValue();
  }

  @Nullable Moment end(Run run) {
    return ends.get(run.key());
  }

  /// The ends between a key and the next start or incident.
  List<Moment> endsAround(long key) {
    Moment from = at(key);
    Moment to = after(from.afterKey());
    return List.copyOf(to == null ? all.tailSet(from, false) : all.subSet(from, false, to, false));
  }

  /// The last start or incident that is earlier than a time, or else the one at `fromKey`.
  Moment lastBefore(long fromKey, long timeMs) {
    Moment last = at(fromKey);
    for (Moment each : keyed.tailMap(fromKey, false).values()) {
      if (each.timeMs() >= timeMs) break;
      last = each;
    }
    return last;
  }

  /// A step of its own for variables that changed after a start or an incident.
  static Moment variablesSet(Moment after, long timeMs, long elementKey) {
    return new Moment(
        after.afterKey(),
        Math.max(timeMs, after.timeMs()),
        RANK_OF_VARIABLES,
        StepKind.VARIABLES_SET,
        elementKey);
  }
}
