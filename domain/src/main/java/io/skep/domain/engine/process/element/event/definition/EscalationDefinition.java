package io.skep.domain.engine.process.element.event.definition;

/// The definition of an escalation catch event. An empty code catches every escalation.
public record EscalationDefinition(String code) implements ThrownDefinition {}
