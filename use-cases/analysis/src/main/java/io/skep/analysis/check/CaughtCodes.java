package io.skep.analysis.check;

import io.skep.domain.engine.process.element.container.EventSubProcess;
import io.skep.domain.engine.process.element.event.AttachedEvent;
import io.skep.domain.engine.process.element.event.HandlerStartEvent;
import io.skep.domain.engine.process.element.event.definition.EventDefinition;
import io.skep.domain.engine.process.element.event.definition.ThrownDefinition;
import io.skep.domain.engine.process.element.model.Container;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// The error or escalation codes that a process catches from one of its elements. The scopes are
/// searched as in [io.skep.domain.engine.process.element.event.Catcher].
///
/// @param codes from the nearest event outward; the empty code catches all
public record CaughtCodes(Set<String> codes) {
  /// A code that only an event for all codes catches.
  static final String OTHER = "any-other-code";

  /// Those of a kind of event, by the rules of the model.
  public static CaughtCodes from(
      Element thrower, ProcessModel model, Class<? extends ThrownDefinition> kind) {
    return from(thrower, model, kind, model.camunda7() == null);
  }

  /// @param stopsAtHandlers whether the scopes around an interrupting event sub-process are skipped
  static CaughtCodes from(
      Element thrower,
      ProcessModel model,
      Class<? extends ThrownDefinition> kind,
      boolean stopsAtHandlers) {
    var codes = new LinkedHashSet<String>();
    int ownStart = -1;
    for (Element at = thrower; ; at = model.element(at.node().scope())) {
      var events = new ArrayList<Integer>(at.node().boundaryEvents());
      if (at instanceof Container scope) events.addAll(0, scope.handlers());
      for (int index : events) {
        EventDefinition event = ((AttachedEvent) model.element(index)).event();
        if (index != ownStart && kind.isInstance(event)) codes.add(kind.cast(event).code());
      }
      ownStart = at instanceof EventSubProcess handler ? handler.startEvent() : -1;
      boolean skipsScopes =
          ownStart >= 0
              && stopsAtHandlers
              && model.element(ownStart) instanceof HandlerStartEvent start
              && start.interrupting();
      if (skipsScopes || at.node().scope() < 0) return new CaughtCodes(codes);
    }
  }

  boolean includes(String code) {
    return codes.contains(code) || codes.contains("");
  }

  /// One code to throw for each event.
  public List<String> examples() {
    return codes.stream().map(code -> code.isEmpty() ? OTHER : code).toList();
  }
}
