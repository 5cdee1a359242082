package io.skep.domain.engine.process.element.event.definition;

/// An error that is caught.
public record ErrorDefinition(String code) implements ThrownDefinition {}
