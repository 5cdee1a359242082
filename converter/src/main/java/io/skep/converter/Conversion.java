package io.skep.converter;

import java.util.List;

/// The result of converting one file.
///
/// @param resource the file to deploy; the one that was given if nothing has changed. Its name is
///   the same, but that `.dmn11.xml` becomes `.dmn`
/// @param isChanged false for a file that is for Camunda 8 already, or cannot be read
/// @param forms made of generated task forms, in the directory of the file; to be deployed with it
/// @param findings in the order of their lines
public record Conversion(
    Resource resource, boolean isChanged, List<Resource> forms, List<Finding> findings) {

  /// Whether a finding is this severe, or more.
  public boolean has(Finding.Severity severity) {
    return findings.stream().anyMatch(finding -> finding.severity().compareTo(severity) >= 0);
  }
}
