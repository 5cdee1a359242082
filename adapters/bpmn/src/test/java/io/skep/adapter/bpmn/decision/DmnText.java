package io.skep.adapter.bpmn.decision;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.bpmn.feel.Scope;
import io.skep.adapter.bpmn.model.xml.UnreadableModelException;
import io.skep.domain.expression.DecisionModel;
import io.skep.domain.expression.DecisionOutcome;
import io.skep.domain.expression.DecisionOutcome.Decided;
import io.skep.domain.expression.DecisionOutcome.Failed;

/// DMN files for tests.
final class DmnText {
  private DmnText() {}

  static String file(String... elements) {
    return """
        <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="rules" name="Rules" namespace="test">
        %s
        </definitions>
        """
        .formatted(String.join("\n", elements));
  }

  static String decision(String id, String... content) {
    return "<decision id=\"%s\" name=\"%s\">%s</decision>"
        .formatted(id, id.toUpperCase(java.util.Locale.ROOT), String.join("", content));
  }

  static String requires(String decisionId) {
    return "<informationRequirement><requiredDecision href=\"#%s\"/></informationRequirement>"
        .formatted(decisionId);
  }

  static String requiresKnowledge(String id) {
    return "<knowledgeRequirement><requiredKnowledge href=\"#%s\"/></knowledgeRequirement>"
        .formatted(id);
  }

  static String literal(String expression) {
    return "<literalExpression>%s</literalExpression>".formatted(text(expression));
  }

  static String text(String expression) {
    return "<text><![CDATA[%s]]></text>".formatted(expression);
  }

  /// Returns the XML of a decision table with the input `x`.
  ///
  /// @param hitPolicy the hit policy, optionally followed by an aggregation
  /// @param rules each a test of x, then a cell for each output: `> 1 | "a" | "b"`
  static String table(String hitPolicy, String... rules) {
    var table = new StringBuilder("<decisionTable hitPolicy=\"%s\">".formatted(hitPolicy));
    table
        .append("<input id=\"in\"><inputExpression>")
        .append(text("x"))
        .append("</inputExpression></input>");
    int outputs = rules[0].split("\\|", 0).length - 1;
    for (int i = 1; i <= outputs; i++)
      table.append("<output id=\"out%d\" name=\"o%d\" label=\"Output %d\"/>".formatted(i, i, i));
    for (int rule = 0; rule < rules.length; rule++) {
      String[] cells = rules[rule].split("\\|", 0);
      table.append("<rule id=\"rule%d\">".formatted(rule + 1));
      table.append("<inputEntry>").append(text(cells[0].strip())).append("</inputEntry>");
      for (int i = 1; i < cells.length; i++)
        table.append("<outputEntry>").append(text(cells[i].strip())).append("</outputEntry>");
      table.append("</rule>");
    }
    return table.append("</decisionTable>").toString();
  }

  /// Gives an output column of a [#table] its values or its default.
  ///
  /// @param column from 1
  static String withOutput(String table, int column, String content) {
    String label = "label=\"Output %d\"".formatted(column);
    return table.replace(label + "/>", label + ">" + content + "</output>");
  }

  static DecisionModel read(String file) {
    try {
      return DmnFile.read(file.getBytes(UTF_8));
    } catch (UnreadableModelException e) {
      throw new AssertionError(e.getMessage(), e);
    }
  }

  /// The result as JSON, or the message of the failure.
  static String evaluate(String file, String decisionId, String variables) {
    return textOf(read(file).evaluate(decisionId, Scope.of(variables)));
  }

  static String textOf(DecisionOutcome outcome) {
    return switch (outcome) {
      case Decided decided -> new String(decided.output(), UTF_8);
      case Failed failed -> failed.decisionId() + ": " + failed.message();
    };
  }
}
