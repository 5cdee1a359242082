package io.skep.domain.expression;

import java.util.List;

/// A place where an element of a process reads a variable. The engine does not use it.
///
/// @param path the variable and the properties that follow it
/// @param isInOutput whether an output mapping reads it
/// @param literal the string that a [Use#STRING] compares it with; otherwise empty
public record VariableRead(
    String bpmnProcessId,
    String elementId,
    List<String> path,
    boolean isInOutput,
    Use use,
    String literal) {

  /// What the expression takes the value for.
  public enum Use {
    /// A condition, or compared with `true` or `false`.
    BOOLEAN,
    /// Compared with a number, or part of a calculation.
    NUMBER,
    /// Compared with a string.
    STRING,
    /// The input collection of a multi-instance activity.
    COLLECTION,
    /// Tested for null or for its type.
    OPTIONAL,
    UNKNOWN
  }

  /// The name of the variable.
  public String name() {
    return path.getFirst();
  }
}
