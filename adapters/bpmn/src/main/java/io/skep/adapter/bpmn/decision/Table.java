package io.skep.adapter.bpmn.decision;

import java.util.List;
import org.camunda.dmn.parser.ParsedDecisionTable;
import org.camunda.dmn.parser.ParsedInput;
import org.camunda.dmn.parser.ParsedOutput;
import org.camunda.dmn.parser.ParsedRule;
import org.camunda.feel.syntaxtree.ParsedExpression;
import org.jspecify.annotations.Nullable;

/// A decision table, prepared for [TableEvaluation].
///
/// @param ownerId the ID of the decision or knowledge model that contains it
/// @param source the same table as the DMN library evaluates it, under earlier rules
/// @param problem why only earlier rules accept it; `null` if nothing is wrong. A table with a
///   problem has neither columns nor rules
record Table(
    String ownerId,
    ParsedDecisionTable source,
    List<Input> inputs,
    List<Output> outputs,
    List<Rule> rules,
    @Nullable String problem) {

  /// @param isBoolean whether the column declares that type
  record Input(ParsedInput source, ParsedExpression expression, boolean isBoolean) {}

  record Output(
      ParsedOutput source, @Nullable ParsedExpression defaultEntry, OutputValues values) {}

  /// It has one entry for each column.
  record Rule(ParsedRule source, List<InputEntry> inputs, List<ParsedExpression> outputs) {}
}
