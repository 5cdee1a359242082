package io.skep.adapter.bpmn.feel;

import io.skep.domain.expression.Expression;
import java.util.List;
import org.camunda.feel.syntaxtree.ParsedExpression;
import org.jspecify.annotations.Nullable;

/// An expression whose syntax tree is known, however it is evaluated.
public interface ParsedFeel extends Expression {

  /// Its tree, together with the text that failures quote.
  ParsedExpression syntax();

  @Override
  default String text() {
    return syntax().text();
  }

  @Override
  default List<List<String>> paths() {
    return VariablePaths.of(this);
  }

  @Override
  default @Nullable String whyNeverTrue() {
    return FalseConditions.reasonOf(this);
  }
}
