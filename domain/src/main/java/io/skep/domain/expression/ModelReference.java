package io.skep.domain.expression;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A part of a process model that takes effect only when an instance reaches its element, so a
/// deployment succeeds even if it is wrong.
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
  ///
  /// @param isLatest whether it needs the default version, instead of binding by deployment or tag
  record ToDeployed(String bpmnProcessId, String elementId, Kind kind, String id, boolean isLatest)
      implements ModelReference {}

  /// An event that throws an error or an escalation, for a handler to catch.
  record ToHandler(String bpmnProcessId, String elementId, boolean isError)
      implements ModelReference {}

  /// A non-interrupting boundary event, whose path runs beside its activity.
  record ToSidePath(String bpmnProcessId, String elementId) implements ModelReference {}

  /// What a model can say, but the engine does not do as written.
  enum Trap {
    /// A standard loop marker.
    LOOP_MARKER,
    /// Mappings on an undefined task, a manual task or a gateway.
    MAPPINGS,
    /// A job type on an undefined or manual task.
    TASK_DEFINITION,
    /// A task header with a value, but without a key.
    HEADER,
    /// A reference to a secret outside an input mapping.
    SECRET,
    /// An expression that is an integer beyond 64 bits.
    LONG_INTEGER,
    /// An assignment to the variable `camunda`.
    CAMUNDA_VARIABLE,
    /// A variable that is used as a date, time or duration without a conversion.
    DATE_VARIABLE
  }

  /// An element with a [Trap].
  record ToTrap(String bpmnProcessId, String elementId, Trap trap) implements ModelReference {}

  /// A variable that an element reads or sets.
  record ToVariable(String bpmnProcessId, String elementId, String name, boolean isSet)
      implements ModelReference {}

  /// A call of a FEEL function that does not exist, or not with these parameters.
  ///
  /// @param nearest a function with a similar name, `null` if there is none
  /// @param signatures the functions with this name, such as `abs(n)`; empty if there is none
  record ToUnknownFunction(
      String bpmnProcessId,
      String elementId,
      String name,
      @Nullable String nearest,
      List<String> signatures)
      implements ModelReference {}
}
