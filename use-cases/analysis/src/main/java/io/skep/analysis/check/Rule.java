package io.skep.analysis.check;

import java.util.Locale;

/// The kinds of findings. Only [#DEPLOYMENT] is an error.
public enum Rule {
  DEPLOYMENT("A deployment would reject the file."),
  UNKNOWN_FUNCTION("A FEEL function does not exist, or has other parameters."),
  MISSING_PROCESS("A call activity refers to a process that does not exist."),
  MISSING_DECISION("A business rule task refers to a decision that does not exist."),
  MISSING_FORM("An element refers to a form that does not exist."),
  UNCAUGHT_ERROR("No event catches the error of an error end event."),
  MISSPELLED_VARIABLE("The name of a variable looks like a typo of another name."),
  DEADLOCK("A gateway can wait forever for a token."),
  DUPLICATE_TOKEN("Concurrent paths bring several tokens to an element."),
  MULTIPLIED_ACTIVITY("A non-interrupting boundary event leads back into its own activity."),
  UNREACHABLE_ELEMENT("No token can reach an element."),
  NO_END("An instance can get into a state from which no end is reachable."),
  CONDITION_GAP("For some value, no condition of a gateway without a default flow holds."),
  CONDITION_OVERLAP("For some values, several conditions of an exclusive gateway hold."),
  UNCAUGHT_ESCALATION("An escalation skips the event that is meant to catch it."),
  IGNORED_SETTING("A setting of an element has no effect."),
  LOST_VALUE("A value is overwritten, hidden or discarded without an incident."),
  UNCONVERTED_DATE("An expression uses a variable as a date, but variables hold dates as strings."),
  OUTER_VALUE("A mapping reads the outer value of something that a mapping above it sets."),
  EARLIER_RULES("The file selects earlier model rules, which can give a wrong value."),
  CHANGED_RESULT("A result can differ under the rules of --compare-rules."),
  TABLE_OVERLAP("Rows of a decision table overlap against its hit policy, or one hides another."),
  TABLE_GAP("No row of a decision table matches a plausible input."),
  TABLE_VALUE("A value in a decision table does not fit its column."),
  UNQUOTED_STRING("A word in a decision table lacks its quotes, and is read as a variable."),
  MISSING_VARIABLE("A process reads something that its form or decision does not give it."),
  EMPTY_RESULT("A process needs a value from a table that gives null if no row matches.");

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

  /// Whether its warnings fail `skep check --strict`. Those of a new rule must not, so that a
  /// pipeline still passes after an upgrade.
  public boolean failsStrict() {
    return switch (this) {
      case DEPLOYMENT,
          UNKNOWN_FUNCTION,
          MISSING_PROCESS,
          MISSING_DECISION,
          MISSING_FORM,
          UNCAUGHT_ERROR,
          MISSPELLED_VARIABLE,
          DEADLOCK,
          DUPLICATE_TOKEN,
          MULTIPLIED_ACTIVITY,
          UNREACHABLE_ELEMENT,
          NO_END,
          CONDITION_GAP,
          CONDITION_OVERLAP,
          UNCAUGHT_ESCALATION,
          IGNORED_SETTING,
          LOST_VALUE,
          UNCONVERTED_DATE,
          OUTER_VALUE,
          EARLIER_RULES,
          CHANGED_RESULT ->
          true;
      case TABLE_OVERLAP, TABLE_GAP, TABLE_VALUE, UNQUOTED_STRING, MISSING_VARIABLE, EMPTY_RESULT ->
          false;
    };
  }

  /// `error` or `warning`.
  public String severity() {
    return this == DEPLOYMENT ? "error" : "warning";
  }
}
