package io.skep.domain.expression;

import io.skep.domain.encoding.Numbered;
import java.util.List;

/// A decision, or a knowledge model, that took part in an evaluation. All values are canonical JSON
/// text.
///
/// @param output null if it failed
/// @param inputs of a decision table, in the order of its columns
/// @param matchedRules of a decision table, in the order of the table
@SuppressWarnings("ArrayRecordComponent") // never compared
public record EvaluatedDecision(
    String id,
    String name,
    Type type,
    byte[] output,
    List<Input> inputs,
    List<MatchedRule> matchedRules) {

  /// The type of the decision's logic.
  public enum Type implements Numbered {
    DECISION_TABLE(1),
    LITERAL_EXPRESSION(2),
    CONTEXT(3),
    RELATION(4),
    LIST(5),
    INVOCATION(6),
    UNKNOWN(7);

    private final int number;

    Type(int number) {
      this.number = number;
    }

    @Override
    public int number() {
      return number;
    }
  }

  /// The value of an input column of a decision table.
  ///
  /// @param name the column's label, or its expression if it has none
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record Input(String id, String name, byte[] value) {}

  /// A rule of a decision table that matched.
  ///
  /// @param index of the rule in its table, from 1
  public record MatchedRule(String id, int index, List<Output> outputs) {}

  /// The value of an output column in a matched rule.
  ///
  /// @param name the column's label, or its name if it has none
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record Output(String id, String name, byte[] value) {}
}
