package io.skep.domain.engine.operation.restart;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.operation.restart.RestartCommand.RestartProcessInstance;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.element.event.SubscribedStartEvent;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ElementType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Finds the start event at which a restarted instance begins, possibly in another version.
final class StartEvents {
  private StartEvents() {}

  /// The event with the original ID, else the only event, else the only one with the original
  /// trigger; `null` if there is none.
  static @Nullable Element find(OriginalStart start, ProcessDefinition target, Turn turn) {
    List<Element> events = of(target);
    for (Element event : events) if (event.id().equals(start.eventId())) return event;
    if (events.size() == 1) return events.getFirst();
    ProcessDefinition source = turn.state().processes().get(start.processDefinitionKey());
    Element original = source == null ? null : source.model().find(start.eventId());
    if (original == null) return null;
    List<Element> alike = events.stream().filter(each -> hasSameTrigger(each, original)).toList();
    return alike.size() == 1 ? alike.getFirst() : null;
  }

  /// Why [#find] has found no event.
  static String problemOf(RestartProcessInstance command, ProcessDefinition target) {
    List<String> ids = of(target).stream().map(Element::id).toList();
    String eventId = command.start().eventId();
    if (eventId.isEmpty()) return command.unknownStartAmong(ids).message();
    return "Expected version %d to have the start event '%s' of instance '%d', but it has %s. Specify the element after one of them with 'startInstructions' or --at"
        .formatted(target.version(), eventId, command.endedInstanceKey(), String.join(", ", ids));
  }

  private static List<Element> of(ProcessDefinition definition) {
    return definition.model().elements().stream()
        .filter(each -> each.type() == ElementType.START_EVENT && each.node().scope() == 0)
        .toList();
  }

  private static boolean hasSameTrigger(Element one, Element other) {
    if (one instanceof SubscribedStartEvent a && other instanceof SubscribedStartEvent b)
      return a.trigger() == b.trigger() && a.name().equals(b.name());
    return one.getClass() == other.getClass();
  }
}
