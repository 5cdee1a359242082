package io.skep.analysis.explain;

import static io.skep.analysis.past.HistoryReader.number;
import static java.util.Objects.requireNonNull;

import io.skep.analysis.past.ElementRun;
import io.skep.analysis.past.Past;
import io.skep.analysis.past.PastVariable;
import io.skep.domain.view.CauseFields;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.VariableValueFields;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.CauseType;
import io.skep.port.in.query.InstanceExplanations.StepKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Orders the starts, incidents and ends of an instance's elements, and assigns each value of each
/// variable to the step that set it. With causes, it follows the rules in
/// `docs/internals/formats.md`. Without them, it infers the order from times.
final class Timeline {
  private final Past past;
  private final Models models;

  /// Starts and incidents, by their keys.
  private final NavigableMap<Long, Moment> keyed = new TreeMap<>();

  private final Map<Long, Moment> ends = new HashMap<>();
  private final NavigableSet<Moment> all = new TreeSet<>();

  // The causes by their keys, and by the highest key that each has created.
  private final NavigableMap<Long, Hit> causes = new TreeMap<>();
  private final NavigableMap<Long, Hit> creators = new TreeMap<>();

  /// For an event number, the highest key that is known to have existed by then.
  private final NavigableMap<Long, Long> reached = new TreeMap<>();

  /// By scope, then by variable and age.
  private final Map<Long, List<VariableVersion>> byScope = new LinkedHashMap<>();

  private record Guess(Moment moment, boolean isInferred) {}

  Timeline(Past past, Models models) {
    this.past = past;
    this.models = models;
    var lastWithin = new HashMap<Long, Long>();
    for (ElementRun run : past.runs().values())
      addKeyed(run.key(), run.startMs(), StepKind.STARTED, run, lastWithin);
    for (Hit incident : past.incidents()) {
      ElementRun run = past.runs().get(Past.elementKeyOf(incident));
      if (run != null)
        addKeyed(
            incident.id(),
            number(IncidentFields.CREATION_TIME, incident),
            StepKind.INCIDENT,
            run,
            lastWithin);
    }
    if (past.hasAllCauses()) readCauses(lastWithin);
    for (ElementRun run : past.runs().values())
      if (run.hasEnded()) addEnd(run, requireNonNull(lastWithin.get(run.key())));
    all.addAll(keyed.values());
    all.addAll(ends.values());
    past.variables().forEach(this::add);
  }

  private void addKeyed(
      long key, long timeMs, StepKind kind, ElementRun run, Map<Long, Long> lastWithin) {
    keyed.put(key, new Moment(key, timeMs, 0, kind, run.key()));
    for (ElementRun scope : past.scopesOf(run)) lastWithin.merge(scope.key(), key, Math::max);
  }

  private void readCauses(Map<Long, Long> lastWithin) {
    for (Hit cause : past.causes()) {
      long before = creators.isEmpty() ? 0 : creators.lastKey();
      causes.put(cause.id(), cause);
      reached.put(cause.id(), before);
      if (number(CauseFields.LAST_KEY, cause) > before)
        creators.put(number(CauseFields.LAST_KEY, cause), cause);
    }
    for (PastVariable variable : past.variables()) {
      lastWithin.merge(
          number(VariableFields.CREATED_BY_KEY, variable.latest()), variable.key(), Math::max);
      for (Hit former : variable.formerValues())
        reached.merge(
            former.id(), number(VariableValueFields.REPLACED_AFTER_KEY, former), Math::max);
    }
    for (ElementRun run : past.runs().values())
      reached.merge(run.endNumber(), requireNonNull(lastWithin.get(run.key())), Math::max);
    long highest = 0;
    for (var entry : reached.entrySet()) {
      highest = Math.max(highest, entry.getValue());
      entry.setValue(highest);
    }
  }

  private void addEnd(ElementRun run, long lastKeyWithin) {
    Moment before =
        causes.isEmpty() ? lastBefore(lastKeyWithin, run.endMs()) : before(run.endNumber());
    // Inner elements have higher keys and end first.
    long rank = causes.isEmpty() ? Long.MAX_VALUE - run.key() : run.endNumber();
    StepKind kind = run.isCompleted() ? StepKind.COMPLETED : StepKind.TERMINATED;
    ends.put(run.key(), after(before, run.endMs(), rank, kind, run));
  }

  private static Moment after(
      Moment before, long timeMs, long rank, StepKind kind, ElementRun run) {
    return new Moment(before.afterKey(), Math.max(timeMs, before.timeMs()), rank, kind, run.key());
  }

  private void add(PastVariable variable) {
    List<VariableVersion> versions =
        byScope.computeIfAbsent(variable.scopeKey(), _ -> new ArrayList<>());
    ElementRun scope = past.runs().getOrDefault(variable.scopeKey(), past.process());
    Guess since = creation(variable, scope);
    for (int i = 0; i <= variable.formerValues().size(); i++) {
      if (i > 0) {
        Guess next = update(variable, variable.formerValues().get(i - 1), scope, since.moment);
        since =
            next.moment.isBefore(since.moment) ? new Guess(since.moment, causes.isEmpty()) : next;
      }
      versions.add(new VariableVersion(variable, i, since.moment, since.isInferred));
    }
  }

  private Guess creation(PastVariable variable, ElementRun scope) {
    Moment before = at(variable.key());
    Hit cause = creatorOf(variable.key());
    if (cause != null)
      return recorded(
          variable, cause, number(VariableFields.CREATED_BY_KEY, variable.latest()), before);
    if (scope.scopeKey() == 0
        ? before.afterKey() == scope.key()
        : models.isInput(scope, variable.name())) return new Guess(at(scope.key()), false);
    Moment likely = null;
    for (Moment end : all.tailSet(before, false)) {
      if (end.afterKey() != before.afterKey()) break;
      ElementRun run = past.run(end.elementKey());
      if (!run.isCompleted() || !past.scopesOf(run).contains(scope)) continue;
      if (run.key() == scope.key() ? scope.scopeKey() != 0 : models.isOutput(run, variable.name()))
        return new Guess(end, false);
      if (likely == null) likely = end;
    }
    return new Guess(
        likely != null ? likely : after(before, 0, 1, StepKind.VARIABLES_SET, scope), true);
  }

  /// @param previous the step that set the value which is replaced
  private Guess update(PastVariable variable, Hit replaced, ElementRun scope, Moment previous) {
    Hit cause = causeOf(replaced.id());
    if (cause != null)
      return recorded(
          variable,
          cause,
          number(VariableValueFields.REPLACED_BY_KEY, replaced),
          before(replaced.id()));
    long timeMs = number(VariableValueFields.REPLACED_DATE, replaced);
    String elementId = VariableValueFields.ELEMENT_ID.of(replaced);
    // A loop can pass an element several times in one millisecond: each pass takes one update.
    for (Moment end : all.tailSet(previous, false)) {
      if (end.timeMs() > timeMs) break;
      ElementRun run = past.run(end.elementKey());
      if (run.endMs() == timeMs
          && run.elementId().equals(elementId)
          && end.equals(end(run))
          && past.scopesOf(run).contains(scope)) return new Guess(end, false);
    }
    return new Guess(
        after(lastBefore(previous.afterKey(), timeMs), timeMs, 1, StepKind.VARIABLES_SET, scope),
        true);
  }

  /// The start or end of the element that set a value, if that had the same cause.
  private Guess recorded(PastVariable variable, Hit cause, long writerKey, Moment before) {
    long receiverKey = number(CauseFields.ELEMENT_INSTANCE_KEY, cause);
    ElementRun writer =
        past.runs().getOrDefault(writerKey == 0 ? receiverKey : writerKey, past.process());
    boolean isOfClient =
        CauseFields.TYPE.of(cause) == CauseType.VARIABLES && writer.key() == receiverKey;
    Moment end = !isOfClient && isSame(cause, causeOf(writer.endNumber())) ? end(writer) : null;
    boolean isInput =
        writer.scopeKey() == 0
            || (variable.scopeKey() == writer.key() && models.isInput(writer, variable.name()));
    if (isSame(cause, creatorOf(writer.key())) && (end == null || isInput))
      return new Guess(at(writer.key()), false);
    if (end != null && writer.scopeKey() != 0) return new Guess(end, false);
    return new Guess(
        after(
            before,
            number(CauseFields.TIMESTAMP, cause),
            cause.id(),
            StepKind.VARIABLES_SET,
            writer),
        false);
  }

  private static boolean isSame(Hit cause, @Nullable Hit other) {
    return other != null && other.id() == cause.id();
  }

  private @Nullable Hit creatorOf(long key) {
    var entry = creators.ceilingEntry(key);
    return entry == null ? null : entry.getValue();
  }

  private @Nullable Hit causeOf(long number) {
    var entry = causes.floorEntry(number);
    return entry == null ? null : entry.getValue();
  }

  private Moment before(long number) {
    return at(requireNonNull(reached.get(number)));
  }

  /// The last start or incident that is earlier than a time, or else the one at `fromKey`.
  private Moment lastBefore(long fromKey, long timeMs) {
    Moment last = at(fromKey);
    for (Moment each : keyed.tailMap(fromKey, false).values()) {
      if (each.timeMs() >= timeMs) break;
      last = each;
    }
    return last;
  }

  /// The start of an element or the incident with this key, or else the last one before it.
  Moment at(long key) {
    var entry = keyed.floorEntry(key);
    return (entry == null ? keyed.firstEntry() : entry).getValue();
  }

  @Nullable Moment end(ElementRun run) {
    return ends.get(run.key());
  }

  /// For each incident that is no longer open, a place in the order by which it had ended: its
  /// recorded resolution, or else the next incident or the end of its element.
  Map<Long, Moment> resolutions() {
    var resolutions = new LinkedHashMap<Long, Moment>();
    var next = new HashMap<>(ends);
    for (Hit incident : past.incidents().reversed()) {
      long elementKey = Past.elementKeyOf(incident);
      if (!past.runs().containsKey(elementKey)) continue;
      Moment latest = next.put(elementKey, at(incident.id()));
      if (latest != null && !Past.isActive(incident)) resolutions.put(incident.id(), latest);
    }
    for (Hit cause : causes.values()) {
      if (CauseFields.TYPE.of(cause) != CauseType.INCIDENT_RESOLUTION) continue;
      Moment raised = keyed.get(number(CauseFields.TARGET_KEY, cause));
      if (raised == null) continue;
      // The first kind, so that it precedes all steps of the same cause.
      Moment resolved =
          after(
              before(cause.id()),
              number(CauseFields.TIMESTAMP, cause),
              cause.id(),
              StepKind.STARTED,
              past.run(raised.elementKey()));
      resolutions.put(raised.afterKey(), resolved);
    }
    return resolutions;
  }

  /// The time of the last start, incident or end, epoch milliseconds.
  long lastMs() {
    return all.last().timeMs();
  }

  List<Moment> moments() {
    var moments = new TreeSet<>(all);
    for (VariableVersion each : versions()) moments.add(each.since());
    return List.copyOf(moments);
  }

  List<VariableVersion> versions() {
    return byScope.values().stream().flatMap(List::stream).toList();
  }

  /// The values of an element's own variables; those of each variable oldest first.
  List<VariableVersion> of(ElementRun run) {
    return byScope.getOrDefault(run.key(), List.of());
  }

  /// The variables that an element sees, by name.
  ///
  /// @param counts whether a value had been set by then
  Map<String, VariableVersion> visible(ElementRun run, Predicate<VariableVersion> counts) {
    var visible = new HashMap<String, VariableVersion>();
    for (ElementRun scope : past.scopesOf(run).reversed())
      for (VariableVersion each : of(scope)) if (counts.test(each)) visible.put(each.name(), each);
    return visible;
  }
}
