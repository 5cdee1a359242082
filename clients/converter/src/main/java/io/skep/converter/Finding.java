package io.skep.converter;

/// What a user has to know about one place of a converted file.
///
/// @param elementId empty if it is about the whole file
/// @param line in the file that was read, from 1; 0 if there is none
/// @param message what was found, and what became of it
/// @param advice what to do
public record Finding(
    Severity severity, String elementId, int line, String message, String advice) {

  /// From the least to the most severe.
  public enum Severity {
    /// Converted with the same meaning, but worth knowing.
    NOTE,
    /// Converted, but it may behave differently.
    REVIEW,
    /// The file deploys, but a worker, an expression or a form has to be written.
    HANDWORK,
    /// The file cannot be read, or its deployment will be refused.
    ERROR
  }
}
