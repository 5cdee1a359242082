package io.skep.domain.engine.process.element.event.definition;

/// The definition of a compensation boundary event, whose handler undoes a completed activity. It
/// needs no subscription, because a [CompensationThrowEvent] looks up the completed activities.
///
/// @param handler the index of the handler activity
public record CompensationDefinition(int handler) implements EventDefinition {}
