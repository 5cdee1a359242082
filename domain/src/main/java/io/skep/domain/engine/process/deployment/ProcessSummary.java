package io.skep.domain.engine.process.deployment;

import io.skep.domain.engine.process.element.event.SubscribedStartEvent;
import io.skep.domain.engine.process.element.event.SubscribedStartEvent.Trigger;
import io.skep.domain.engine.process.element.model.ConnectorElement;
import io.skep.domain.engine.process.element.model.ProcessModel;
import java.util.List;

/// What the indexes of a partition need from a process model. It does not refer to the model, so
/// the model can be evicted.
///
/// @param versionTag empty if the process has none
/// @param inbound the elements with inbound connectors, in document order
/// @param starts the start events that wait for a message, a signal or a condition
public record ProcessSummary(
    String versionTag, List<ConnectorElement> inbound, List<Start> starts) {

  /// A start event that has a subscription while its version is the newest.
  ///
  /// @param element its index in the model
  /// @param name of the message or signal; empty for a condition
  public record Start(int element, Trigger trigger, String name) {}

  /// Summarizes a model.
  public static ProcessSummary of(ProcessModel model) {
    return new ProcessSummary(
        // The same copy as in the index of versions.
        model.versionTag().intern(),
        model.connectors().stream().filter(ConnectorElement::isInbound).toList(),
        model.triggeredStarts().stream()
            .map(index -> (SubscribedStartEvent) model.element(index))
            .map(event -> new Start(event.index(), event.trigger(), event.name()))
            .toList());
  }
}
