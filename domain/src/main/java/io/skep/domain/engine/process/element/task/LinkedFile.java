package io.skep.domain.engine.process.element.task;

import io.skep.domain.engine.process.deployment.Binding;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.expression.Expression;

/// A deployed file that a job's worker needs, such as a script.
///
/// @param id evaluates to the file's ID
/// @param type the resource type for the worker, such as `RPA`; a `FORM` is looked up among forms
/// @param linkName the name by which the worker identifies the link; may be empty
public record LinkedFile(Expression id, Binding binding, String type, String linkName) {

  /// The kind of deployed resource among which the file is looked up.
  public ResourceKind kind() {
    return type.equals("FORM") ? ResourceKind.FORM : ResourceKind.FILE;
  }
}
