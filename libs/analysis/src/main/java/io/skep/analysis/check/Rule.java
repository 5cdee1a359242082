package io.skep.analysis.check;

import java.util.Locale;

/// The kinds of findings. Only [#DEPLOYMENT] is an error.
public enum Rule {
  DEPLOYMENT("A deployment would reject the file."),
  UNKNOWN_FUNCTION("An expression calls a FEEL function that does not exist."),
  MISSING_PROCESS("A call activity refers to a process that does not exist."),
  MISSING_DECISION("A business rule task refers to a decision that does not exist."),
  MISSING_FORM("An element refers to a form that does not exist."),
  UNCAUGHT_ERROR("No event catches the error of an error end event."),
  MISSPELLED_VARIABLE("The name of a variable looks like a typo of another name."),
  DEADLOCK("A gateway can wait forever for a token."),
  DUPLICATE_TOKEN("Several tokens can reach an element, because concurrent paths are not joined."),
  UNREACHABLE_ELEMENT("No token can reach an element.");

  private final String description;

  Rule(String description) {
    this.description = description;
  }

  /// The name in reports and options, such as `unknown-function`.
  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// One sentence.
  public String description() {
    return description;
  }

  /// `error` or `warning`.
  public String severity() {
    return this == DEPLOYMENT ? "error" : "warning";
  }
}
