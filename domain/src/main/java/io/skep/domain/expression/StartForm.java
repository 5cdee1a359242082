package io.skep.domain.expression;

/// The start form that a process names.
///
/// @param id of a deployed form, or of one in the process's file
/// @param embeddedSchema the form in the file; empty for a deployed form
public record StartForm(String id, String embeddedSchema) {

  /// Whether it is a deployed form.
  public boolean isLinked() {
    return embeddedSchema.isEmpty();
  }
}
