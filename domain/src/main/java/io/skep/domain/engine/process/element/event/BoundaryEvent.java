package io.skep.domain.engine.process.element.event;

import io.skep.domain.engine.process.element.event.definition.EventDefinition;
import io.skep.domain.engine.process.element.model.Node;

/// An event on the edge of an activity, entered once it has occurred.
///
/// @param attachedTo index of that activity
/// @param interrupting whether the activity is terminated when the event occurs
public record BoundaryEvent(Node node, int attachedTo, boolean interrupting, EventDefinition event)
    implements AttachedEvent {}
