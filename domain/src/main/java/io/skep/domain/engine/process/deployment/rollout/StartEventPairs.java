package io.skep.domain.engine.process.deployment.rollout;

import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.element.event.ConditionStartEvent;
import io.skep.domain.engine.process.element.event.SubscribedStartEvent;
import io.skep.domain.engine.process.element.event.TimerStartEvent;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ElementType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Finds the start event of another version that takes the same trigger.
public final class StartEventPairs {
  private StartEventPairs() {}

  /// The counterpart of a start event: for a message or signal the event with the same name, for a
  /// timer or condition the one with the same ID or else the same definition.
  ///
  /// @param own the version that has `event`
  /// @return `null` if there is none
  public static @Nullable Element counterpart(
      Element event, ProcessDefinition own, ProcessDefinition other) {
    Element alike = null;
    for (Element each : startEvents(other)) {
      if (each.getClass() != event.getClass()) continue;
      boolean isPairedById = each instanceof TimerStartEvent || each instanceof ConditionStartEvent;
      if (isPairedById && each.id().equals(event.id())) return each;
      // An event that both versions have belongs to its namesake.
      boolean isTaken = isPairedById && own.model().find(each.id()) != null;
      if (alike == null && !isTaken && hasSameTrigger(event, each)) alike = each;
    }
    return alike;
  }

  /// The IDs of the start events of a version that have no counterpart in another one.
  public static List<String> unpaired(ProcessDefinition own, ProcessDefinition other) {
    return startEvents(own).stream()
        .filter(event -> counterpart(event, own, other) == null)
        .map(Element::id)
        .toList();
  }

  /// Whether two start events wait for the same message, signal, time or condition.
  public static boolean hasSameTrigger(Element one, Element other) {
    if (one instanceof TimerStartEvent a && other instanceof TimerStartEvent b)
      return a.timer().kind() == b.timer().kind()
          && a.timer().expression().text().equals(b.timer().expression().text());
    if (one instanceof ConditionStartEvent a && other instanceof ConditionStartEvent b)
      return a.condition().condition().text().equals(b.condition().condition().text());
    if (one instanceof SubscribedStartEvent a && other instanceof SubscribedStartEvent b)
      return a.trigger() == b.trigger() && a.name().equals(b.name());
    return one.getClass() == other.getClass();
  }

  private static List<Element> startEvents(ProcessDefinition definition) {
    return definition.model().elements().stream()
        .filter(each -> each.type() == ElementType.START_EVENT && each.node().scope() == 0)
        .toList();
  }
}
