package io.skep.converter;

import java.util.Locale;

/// A file as it is deployed.
///
/// @param name its ending says what it is; may have directories, with `/` between them
/// @param content not copied, and never changed
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record Resource(String name, byte[] content) {

  /// The languages that are converted.
  public enum Kind {
    BPMN,
    DMN,
    FORM,
    OTHER;

    /// By the endings that Camunda 7 deploys: `.bpmn`, `.bpmn20.xml`, `.dmn`, `.dmn11.xml` and
    /// `.form`, in any case.
    public static Kind of(String name) {
      String lower = name.toLowerCase(Locale.ROOT);
      if (lower.endsWith(".bpmn") || lower.endsWith(".bpmn20.xml")) return BPMN;
      if (lower.endsWith(".dmn") || lower.endsWith(".dmn11.xml")) return DMN;
      return lower.endsWith(".form") ? FORM : OTHER;
    }
  }

  public Kind kind() {
    return Kind.of(name);
  }

  /// The name without its directories.
  public String fileName() {
    return name.substring(name.lastIndexOf('/') + 1);
  }
}
