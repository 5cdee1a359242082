package io.skep.domain.engine.process.element.event;

import io.skep.domain.engine.process.element.model.Node;

/// The start event of a process that makes an instance of it when something happens; entered once
/// it has happened.
///
/// @param name of the message or signal: it is known before there is any instance
public record TriggeredStartEvent(Node node, Trigger trigger, String name)
    implements SubscribedStartEvent {}
