package io.skep.mover.camunda8.draft;

import io.skep.api.ClientException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// One process instance under reconstruction, without its called instances. A reader reports which
/// elements begin and end, and the draft derives the tree, the loop counts, and what can be undone.
public final class Draft {
  public final Visit root;
  public Model model;
  public String businessId = "";
  public List<String> tags = List.of();
  public boolean isSuspended;
  public String startCorrelationKey = "";
  public final List<String> terminateAfter = new ArrayList<>();

  private final Map<Long, Visit> visits = new LinkedHashMap<>();

  public Draft(long key, Model model, long startedAtMs) {
    this.model = model;
    root = new Visit(key, model.processId, Visit.PROCESS, startedAtMs, null);
    visits.put(key, root);
  }

  /// `null` if it has not begun, or has ended.
  public @Nullable Visit find(long key) {
    return visits.get(key);
  }

  /// Those that have not ended, each behind its scope.
  public Collection<Visit> visits() {
    return visits.values();
  }

  public Visit begin(long key, String elementId, String type, long atMs, Visit toldScope) {
    boolean isHandler = model.isHandler(elementId) && !toldScope.isBody();
    Visit scope = isHandler ? throwerOf(toldScope) : toldScope;
    if (isHandler) undo(elementId, scope);
    var visit = new Visit(key, elementId, type, atMs, scope);
    visits.put(key, visit);
    scope.children.put(key, visit);
    scope.loop.started++;
    return visit;
  }

  /// Skep has a handler run in its throw event, and Zeebe beside it: there it belongs to the event
  /// that was entered last.
  private Visit throwerOf(Visit toldScope) {
    if (model.throwsCompensation(toldScope.elementId)) return toldScope;
    Visit beside = null;
    Visit anywhere = toldScope;
    for (Visit visit : visits.values()) {
      if (!model.throwsCompensation(visit.elementId)) continue;
      anywhere = visit;
      if (toldScope.children.containsKey(visit.key)) beside = visit;
    }
    return beside == null ? anywhere : beside;
  }

  /// A handler has begun, so one completion of its activity is with the throw event now.
  private void undo(String handlerId, Visit thrower) {
    for (Visit at = thrower.scope; at != null; at = at.scope)
      for (int i = at.compensable.size() - 1; i >= 0; i--)
        if (handlerId.equals(model.handlerOf(at.compensable.get(i)))) {
          thrower.compensable.add(at.compensable.remove(i));
          return;
        }
  }

  public void end(Visit visit, boolean isCompleted) {
    forget(visit);
    Visit scope = visit.scope;
    if (scope == null) return;
    scope.children.remove(visit.key);
    if (!isCompleted) {
      scope.loop.terminated++;
      return;
    }
    scope.loop.completed++;
    // What is done to undo something is not undone itself.
    if (model.throwsCompensation(scope.elementId) || model.throwsCompensation(visit.elementId))
      return;
    scope.compensable.addAll(visit.compensable);
    boolean isWhole = !scope.isBody() && !visit.type.equals(Visit.AD_HOC_ACTIVATION);
    if (isWhole && model.handlerOf(visit.elementId) != null) scope.compensable.add(visit.elementId);
  }

  private void forget(Visit visit) {
    visits.remove(visit.key);
    visit.children.values().forEach(this::forget);
  }

  /// See [#unsettled].
  public static final class UnsettledException extends ClientException {
    private static final long serialVersionUID = 1L;

    private UnsettledException(String message) {
      super(message);
    }
  }

  /// Returns the error for an instance that is between two states that the source reports.
  public static ClientException unsettled(String elementId, String what) {
    return new UnsettledException(
        "Expected the instance in a wait state, but '%s' %s. Let the source finish that step, and run the import again"
            .formatted(elementId, what));
  }
}
