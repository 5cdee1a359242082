package io.skep.domain.engine.operation.migration;

import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.event.BoundaryEvent;
import io.skep.domain.engine.process.element.event.CompensationThrowEvent;
import io.skep.domain.engine.process.element.event.HandlerStartEvent;
import io.skep.domain.engine.process.element.event.LinkThrowEvent;
import io.skep.domain.engine.process.element.event.definition.CompensationDefinition;
import io.skep.domain.engine.process.element.model.Container;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import org.jspecify.annotations.Nullable;

/// Finds, in the target of a migration, the elements that an instance is about to enter: the
/// targets of moving tokens, and triggered events that wait for a termination.
final class NextElements {
  private final MigrationTargets counterparts;

  /// The reason for the first failed lookup, `null` if there is none.
  private @Nullable String problem;

  NextElements(MigrationTargets counterparts) {
    this.counterparts = counterparts;
  }

  /// Returns why the instance cannot be migrated, or `null` if all lookups succeeded.
  @Nullable String problem() {
    return problem;
  }

  /// Finds the event at which an instance continues once it, or all its children, have ended.
  ///
  /// @param to the target of the instance's element
  /// @return the event's index in the target; -1 if there is no such event, or a [#problem]
  int eventAfter(ElementInstance instance, Element to) {
    int index = instance.awaitedEnding();
    if (index < 0) return -1;
    if (to instanceof LinkThrowEvent link) return link.target();
    Element event = instance.definition().model().element(index);
    Element around = instance.isInterrupted() ? to : target().element(to.node().scope());
    Element found = ofSameKind(event, around);
    return found == null ? -1 : found.index();
  }

  /// Returns the counterpart of an element that is not entered through a sequence flow.
  ///
  /// @param scope the element of the target in whose instance it is entered
  /// @return `null` if there is a [#problem]
  @Nullable Element ofSameKind(Element source, Element scope) {
    Element found = in(source, scope);
    if (found == null) return null;
    if (scope instanceof CompensationThrowEvent) {
      boolean undoes =
          source instanceof BoundaryEvent
              ? found instanceof BoundaryEvent event
                  && event.event() instanceof CompensationDefinition
              : counterparts.target().isCompensationHandler(found.index());
      return undoes ? found : refuse(source, "'%s' is no part of a compensation", found.id());
    }
    if (found.type() != source.type() || found.endsScope() != source.endsScope())
      return refuse(source, "'%s' is another type of element", found.id());
    return found;
  }

  /// Returns the counterpart of an element, of any type; `null` if there is a [#problem].
  @Nullable Element in(Element source, Element scope) {
    Element found = find(source, scope);
    if (found == null)
      return refuse(source, "there is no element '%s'", counterparts.idOf(source.id()));
    if (!liesIn(found, scope)) return refuse(source, "'%s' lies in another flow scope", found.id());
    return found;
  }

  /// Returns the none start event of a scope; `null` if there is a [#problem].
  @Nullable Element first(Element source, Container scope) {
    if (scope.startEvent() >= 0) return target().element(scope.startEvent());
    return refuse(source, "'%s' has no none start event", scope.id());
  }

  private @Nullable Element find(Element source, Element scope) {
    int implicit = scope.implicitTargetOf(source);
    if (implicit >= 0) return target().element(implicit);
    return scope instanceof Container handler && source instanceof HandlerStartEvent
        ? target().element(handler.startEvent())
        : counterparts.element(source.id());
  }

  private static boolean liesIn(Element element, Element scope) {
    int around = element.node().scope();
    return around == scope.index()
        || scope instanceof CompensationThrowEvent
        || scope.wrapsActivity(element);
  }

  /// Records why an element has no counterpart, and returns `null`.
  ///
  /// @param reason describes the target, with `%s` for `id`
  @Nullable Element refuse(Element source, String reason, String id) {
    if (problem == null)
      problem =
          "it is about to enter element with id '%s', and in the target process %s. Map the element to one that can take its place."
              .formatted(source.id(), reason.replace("%s", id));
    return null;
  }

  private ProcessModel target() {
    return counterparts.target();
  }
}
