package io.skep.domain.engine.process.element.event.definition;

/// The definition of an event that catches a code thrown inside its scope. It needs no
/// subscription, because the throwing element searches for the catch event; see [Catcher].
public sealed interface ThrownDefinition extends EventDefinition
    permits ErrorDefinition, EscalationDefinition {

  /// The code it catches, empty for every code.
  String code();
}
