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

  /// An incident as it is shown.
  ///
  /// @param elementName the ID, if the server cannot explain the incident
  /// @param coversMessage whether the error message would only repeat the lines
  /// @param lines its cause; empty if the server cannot explain it
  record OfIncident(String elementName, boolean coversMessage, List<String> lines) {}

  /// @param withInputs whether to add what the element's next attempt receives
  static OfIncident ofIncident(Server server, Incident incident, boolean withInputs) {
    for (ExplainedElement element : explain(server, incident))
      for (var cause : element.incidents()) {
        if (!cause.incidentKey().equals(incident.incidentKey())) continue;
        var lines = new ArrayList<String>();
        lines.add("  Cause: " + Table.whole(cause.cause()));
        for (var fact : cause.facts())
          lines.add("    " + Table.whole(fact.name() + ": " + fact.value()));
        if (withInputs) lines.addAll(inputsAndNotes(element));
        return new OfIncident(nameOf(element), cause.coversMessage(), lines);
      }
    return new OfIncident(Table.whole(incident.elementId()), false, List.of());
  }

  private static List<ExplainedElement> explain(Server server, Incident incident) {
    String path =
        "/process-instances/%s/explanation?elementInstanceKey=%s"
            .formatted(incident.processInstanceKey(), incident.elementInstanceKey());
    try {
      return new InstanceExplanation(server.get(path)).items();
    } catch (Problem.Refusal _) {
      return List.of();
    }
  }

  static String nameOf(ExplainedElement element) {
    return Table.whole(nameOrId(element.elementName(), element.elementId()));
  }

  static String nameOf(ExplainedInput input) {
    return nameOrId(input.elementName(), input.elementId());
  }

  private static String nameOrId(String name, String id) {
    return name.isEmpty() ? id : name;
  }

  /// All expressions of an element.
  static List<String> of(ExplainedElement element) {
    var lines = new ArrayList<>(expressions(element));
    lines.addAll(inputsAndNotes(element));
    return lines;
  }

  private static List<String> expressions(ExplainedElement element) {
    var lines = new ArrayList<String>();
    for (ExplainedExpression each : element.expressions()) {
      lines.add("  " + Table.whole(each.label() + ": " + each.expression()));
      if (each.expression().startsWith("="))
        details(each).forEach(line -> lines.add("    " + Table.whole(line)));
    }
    return lines;
  }

  private static List<String> inputsAndNotes(ExplainedElement element) {
    var lines = new ArrayList<String>();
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
        + (StaleInputs.isOwn(element, input) ? "" : ", from " + nameOf(input))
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
              " is missing"
                  + (read.hasClosestName() ? ". Did you mean " + read.closestName() + "?" : "");
          case "MASKED" -> " is masked";
          case "SECRET" -> " is a secret";
          default -> " = " + read.value();
        };
  }
}
