package io.skep.adapter.bpmn.feel.juel;

import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValContext;
import org.camunda.feel.syntaxtree.ValList;
import org.camunda.feel.syntaxtree.ValString;

/// Ends an evaluation where JUEL throws an exception. Its text becomes part of the incident.
final class JuelFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final int LONGEST_QUOTE = 60;

  JuelFailure(String message) {
    super(message, null, false, false);
  }

  static JuelFailure expected(String what, Val found) {
    return new JuelFailure("Expected %s, but got %s".formatted(what, describe(found)));
  }

  static String describe(Val value) {
    return switch (value) {
      case ValString text -> "the string " + quote(text.value());
      case ValList _ -> "a list";
      case ValContext _ -> "an object";
      default -> value.toString();
    };
  }

  static String quote(String text) {
    if (text.codePointCount(0, text.length()) <= LONGEST_QUOTE) return "'" + text + "'";
    return "'" + text.substring(0, text.offsetByCodePoints(0, LONGEST_QUOTE)) + "...'";
  }

  @Override
  @SuppressWarnings("OverrideThrowableToString") // the incident must not show the class name
  public String toString() {
    return String.valueOf(getMessage());
  }
}
