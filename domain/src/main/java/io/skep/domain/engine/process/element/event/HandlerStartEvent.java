package io.skep.domain.engine.process.element.event;

import io.skep.domain.engine.process.element.event.definition.EventDefinition;
import io.skep.domain.engine.process.element.model.Node;

/// The start event of an event sub-process, entered once it has occurred.
///
/// @param interrupting whether everything else in the scope around the sub-process ends
public record HandlerStartEvent(Node node, EventDefinition event, boolean interrupting)
    implements AttachedEvent {}
