package io.skep.domain.engine.process.element.event.definition;

/// An escalation that is caught.
public record EscalationDefinition(String code) implements ThrownDefinition {}
