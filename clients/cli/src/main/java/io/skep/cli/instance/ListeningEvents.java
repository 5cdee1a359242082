package io.skep.cli.instance;

import static java.util.stream.Collectors.toSet;

import io.skep.api.model.ModelDescription;
import io.skep.api.model.ModelTrigger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/// Selects the signal and conditional events that can move an instance. The history has the
/// messages and timers of boundary events and event sub-processes, but not these.
final class ListeningEvents {
  private ListeningEvents() {}

  /// An event that listens.
  ///
  /// @param holder the ID of the activity, sub-process or process that it belongs to
  /// @param words what it waits for
  record Event(String event, String holder, String words) {}

  /// Lists boundary events first, then the start events of event sub-processes.
  ///
  /// @param active the IDs of the active elements, and of the process
  static List<Event> of(ModelDescription model, String processId, Set<String> active) {
    List<ModelTrigger> triggers =
        model.triggers().stream()
            .filter(each -> each.processDefinitionId().equals(processId))
            .filter(each -> active.contains(each.attachedTo()))
            .sorted(Comparator.comparing(ModelTrigger::hasEventSubProcessId))
            .toList();
    Set<String> interrupted =
        triggers.stream()
            .filter(each -> each.isInterrupting() && active.contains(each.eventSubProcessId()))
            .map(ModelTrigger::attachedTo)
            .collect(toSet());
    var events = new ArrayList<Event>();
    for (ModelTrigger each : triggers) {
      if (each.hasEventSubProcessId() && interrupted.contains(each.attachedTo())) continue;
      for (String name : each.signalNames())
        events.add(new Event(each.elementId(), each.attachedTo(), "signal " + name));
      for (String condition : each.conditions())
        events.add(new Event(each.elementId(), each.attachedTo(), "condition " + condition));
    }
    return events;
  }
}
