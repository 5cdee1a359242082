package io.skep.analysis.past;

import static io.skep.analysis.past.HistoryReader.number;

import io.skep.domain.engine.Rejection;
import io.skep.domain.search.QueryRejectedException;
import io.skep.domain.view.CauseFields;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.CauseType;
import io.skep.domain.view.value.IncidentState;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/// What the history has of one process instance, as [PastReader] reads it. All lists are in the
/// order of their keys.
///
/// @param runs by key, with the process instance
/// @param jobs empty unless the whole instance was read, like `decisions` and `called`
/// @param isPartial whether the instance is too large, so that only some elements and the scopes
///   around them were read
public record Past(
    Hit instance,
    NavigableMap<Long, ElementRun> runs,
    List<Hit> incidents,
    List<PastVariable> variables,
    List<Hit> causes,
    List<Hit> jobs,
    List<Hit> decisions,
    List<Past> called,
    boolean isPartial) {
  Past(Hit instance, boolean isPartial) {
    this(
        instance,
        new TreeMap<>(),
        new ArrayList<>(),
        new ArrayList<>(),
        new ArrayList<>(),
        new ArrayList<>(),
        new ArrayList<>(),
        new ArrayList<>(),
        isPartial);
    runs.put(instance.id(), ElementRun.ofProcess(instance));
  }

  /// This instance, and all that it has called directly or indirectly, by level.
  public List<Past> withCalled() {
    var all = new ArrayList<>(List.of(this));
    for (int i = 0; i < all.size(); i++) all.addAll(all.get(i).called);
    return all;
  }

  /// Whether [#causes] has everything that changed the instance.
  public boolean hasAllCauses() {
    return CauseType.areComplete(causes.stream().map(CauseFields.TYPE::of).toList());
  }

  public ElementRun process() {
    return run(instance.id());
  }

  /// An element instance, or the process instance.
  ///
  /// @throws QueryRejectedException if the instance has no such element
  public ElementRun run(long key) {
    ElementRun run = runs.get(key);
    if (run != null) return run;
    throw new QueryRejectedException(
        Rejection.Reason.NOT_FOUND,
        "Expected an element instance with key '%d' in process instance %d, but there is none"
            .formatted(key, instance.id()));
  }

  /// An element instance and the scopes around it, the innermost first.
  public List<ElementRun> scopesOf(ElementRun run) {
    var scopes = new ArrayList<ElementRun>();
    for (ElementRun at = run; at != null; at = runs.get(at.scopeKey())) scopes.add(at);
    if (scopes.getLast().scopeKey() != 0) scopes.add(process());
    return scopes;
  }

  public List<Hit> incidentsOf(ElementRun run) {
    return incidents.stream().filter(each -> elementKeyOf(each) == run.key()).toList();
  }

  public static long elementKeyOf(Hit incident) {
    return number(IncidentFields.ELEMENT_INSTANCE_KEY, incident);
  }

  public static boolean isActive(Hit incident) {
    return IncidentFields.STATE.of(incident) == IncidentState.ACTIVE;
  }
}
