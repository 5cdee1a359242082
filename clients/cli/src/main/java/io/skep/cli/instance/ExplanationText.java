package io.skep.cli.instance;

import io.skep.api.model.ExplainedElement;
import io.skep.api.model.ExplainedExpression;
import io.skep.api.model.ExplainedInput;
import io.skep.api.model.ExplainedValue;
import io.skep.api.model.Incident;
import io.skep.api.model.InstanceExplanation;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.util.ArrayList;
import java.util.List;

/// The server's explanations of elements and incidents, as indented lines.
final class ExplanationText {
  private ExplanationText() {}

  /// The cause of an incident, and the expressions of its element. Empty if the server cannot
  /// explain it: the incident's message is still worth showing then.
  static List<String> ofIncident(Server server, Incident incident, boolean withExpressions) {
    String path =
        "/process-instances/%s/explanation?elementInstanceKey=%s"
            .formatted(incident.processInstanceKey(), incident.elementInstanceKey());
    InstanceExplanation explanation;
    try {
      explanation = new InstanceExplanation(server.get(path));
    } catch (Problem.Refusal _) {
      return List.of();
    }
    var lines = new ArrayList<String>();
    for (ExplainedElement element : explanation.items()) {
      for (var cause : element.incidents()) {
        if (!cause.incidentKey().equals(incident.incidentKey())) continue;
        lines.add("  Cause: " + Table.whole(cause.cause()));
        for (var fact : cause.facts())
          lines.add("    " + Table.whole(fact.name() + ": " + fact.value()));
      }
      if (withExpressions) lines.addAll(of(element, false));
    }
    return lines;
  }

  /// @param isComplete whether to include constants, and expressions that were not evaluated
  static List<String> of(ExplainedElement element, boolean isComplete) {
    var lines = new ArrayList<String>();
    for (ExplainedExpression each : element.expressions()) {
      boolean isConstant = !each.expression().startsWith("=");
      if (!isComplete && (isConstant || each.outcome().equals("NOT_EVALUATED"))) continue;
      lines.add("  " + Table.whole(each.label() + ": " + each.expression()));
      if (!isConstant) details(each).forEach(line -> lines.add("    " + Table.whole(line)));
    }
    if (!element.inputs().isEmpty()) lines.add("  The next attempt receives:");
    for (ExplainedInput input : element.inputs())
      lines.add("    " + Table.whole(describe(element, input)));
    element.notes().forEach(note -> lines.add("  Note: " + Table.whole(note)));
    return lines;
  }

  private static List<String> details(ExplainedExpression expression) {
    var lines = new ArrayList<String>();
    if (expression.hasResult())
      lines.add((expression.isOutdated() ? "Earlier result: " : "Result: ") + expression.result());
    if (expression.outcome().equals("MASKED"))
      lines.add("Result: hidden, because it involves a masked variable");
    if (expression.hasProblem()) lines.add("Problem: " + expression.problem());
    expression.reads().forEach(read -> lines.add(describe(read)));
    lines.addAll(expression.notes());
    return lines;
  }

  private static String describe(ExplainedElement element, ExplainedInput input) {
    String now = input.hasCurrentValue() ? " The mapping now gives " + input.currentValue() : "";
    return input.name()
        + (input.hasValue() ? " = " + input.value() : " is not set")
        + (StaleInputs.isOwn(element, input) ? "" : ", from " + input.elementId())
        + switch (input.state()) {
          case "SOURCE_CHANGED" ->
              ", although %s has changed.%s".formatted(StaleInputs.sourcesOf(input), now);
          case "DIFFERENT" -> "." + now;
          case "FAILED" -> ". The mapping now fails: " + input.problem();
          default -> "";
        };
  }

  private static String describe(ExplainedValue read) {
    return read.name()
        + switch (read.state()) {
          case "MISSING" ->
              " does not exist"
                  + (read.hasClosestName() ? ". Did you mean " + read.closestName() + "?" : "");
          case "MASKED" -> " is masked";
          case "SECRET" -> " is a secret";
          default -> " = " + read.value();
        };
  }
}
