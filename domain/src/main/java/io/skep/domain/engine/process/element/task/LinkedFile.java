package io.skep.domain.engine.process.element.task;

import io.skep.domain.engine.process.deployment.Binding;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.expression.Expression;

/// A deployed file that a job's worker needs, such as a script.
///
/// @param id gives a string, the id of the file
/// @param type what it is to the worker, such as `RPA`; a `FORM` is looked for among the forms
/// @param linkName by which the worker tells it from others; may be empty
public record LinkedFile(Expression id, Binding binding, String type, String linkName) {

  /// Among what it is looked for.
  public ResourceKind kind() {
    return type.equals("FORM") ? ResourceKind.FORM : ResourceKind.FILE;
  }
}
