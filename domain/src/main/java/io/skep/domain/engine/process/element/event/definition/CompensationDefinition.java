package io.skep.domain.engine.process.element.event.definition;

/// The definition of a compensation event, whose handler undoes a completed activity. Nothing is
/// waited for: a [CompensationThrowEvent] looks for what has been completed.
///
/// @param handler index of the activity that undoes it
public record CompensationDefinition(int handler) implements EventDefinition {}
