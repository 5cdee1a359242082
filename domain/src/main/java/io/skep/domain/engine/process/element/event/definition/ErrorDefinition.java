package io.skep.domain.engine.process.element.event.definition;

/// The definition of an error catch event. An empty code catches every error.
public record ErrorDefinition(String code) implements ThrownDefinition {}
