package io.skep.converter;

import java.util.List;
import java.util.Set;

/// The result of converting one file.
///
/// @param resource the file to deploy; the one that was given if nothing has changed. Its name is
///   the same, but that `.bpmn20.xml` becomes `.bpmn` and `.dmn11.xml` becomes `.dmn`
/// @param isChanged false for a file that is for Camunda 8 already, or cannot be read
/// @param forms made of generated task forms, in the directory of the file; to be deployed with it
/// @param findings in the order of their lines
/// @param messages the names of those that were given a correlation key, as the model wrote them
public record Conversion(
    Resource resource,
    boolean isChanged,
    List<Resource> forms,
    List<Finding> findings,
    Set<String> messages) {

  /// Of a file that stays as it is.
  static Conversion unchanged(Resource resource, List<Finding> findings) {
    return new Conversion(resource, false, List.of(), findings, Set.of());
  }

  /// Whether a finding is this severe, or more.
  public boolean has(Finding.Severity severity) {
    return findings.stream().anyMatch(finding -> finding.severity().compareTo(severity) >= 0);
  }
}
