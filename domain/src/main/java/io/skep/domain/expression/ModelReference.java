package io.skep.domain.expression;

import org.jspecify.annotations.Nullable;

/// A name in a process model that is resolved only when an instance reaches its element, so a
/// deployment succeeds even if the name is wrong.
public sealed interface ModelReference {
  String bpmnProcessId();

  String elementId();

  /// What a model can refer to by an ID.
  enum Kind {
    PROCESS,
    DECISION,
    FORM
  }

  /// A constant ID of a process, decision or form that must be deployed.
  record ToDeployed(String bpmnProcessId, String elementId, Kind kind, String id)
      implements ModelReference {}

  /// An error end event, which needs a handler to catch its error.
  record ToErrorHandler(String bpmnProcessId, String elementId) implements ModelReference {}

  /// A variable that an element reads or sets.
  record ToVariable(String bpmnProcessId, String elementId, String name, boolean isSet)
      implements ModelReference {}

  /// A call of a FEEL function that does not exist.
  ///
  /// @param nearest a function with a similar name, `null` if there is none
  record ToUnknownFunction(
      String bpmnProcessId, String elementId, String name, @Nullable String nearest)
      implements ModelReference {}
}
