package io.skep.domain.engine.process.element.event.definition;

/// An event that is thrown with a code from within the scope that catches it. Nothing is subscribed
/// to: whoever throws it looks for who catches it, see [Catcher].
public sealed interface ThrownDefinition extends EventDefinition
    permits ErrorDefinition, EscalationDefinition {

  /// The code it catches, empty for every code.
  String code();
}
