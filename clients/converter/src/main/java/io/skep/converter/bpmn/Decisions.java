package io.skep.converter.bpmn;

import io.skep.converter.dmn.ResultShape;
import io.skep.converter.juel.Feel;
import io.skep.converter.report.Report;
import io.skep.converter.xml.Element;
import java.util.Map;

/// Business rule tasks that evaluate a decision.
final class Decisions {
  private static final String RESULT = "decisionResult";

  private final Map<String, ResultShape> shapes;
  private final Expressions expressions;
  private final Mappings mappings;
  private final Calls calls;
  private final Report report;

  Decisions(
      Map<String, ResultShape> shapes,
      Expressions expressions,
      Mappings mappings,
      Calls calls,
      Report report) {
    this.shapes = shapes;
    this.expressions = expressions;
    this.mappings = mappings;
    this.calls = calls;
    this.report = report;
  }

  /// Converts the task; false if it names no decision.
  boolean convert(Element task) {
    String id = Model.take(task, "decisionRef");
    if (id.isEmpty()) return false;
    String variable = Tasks.resultVariable(task);
    String given = Model.take(task, "mapDecisionResult");
    String mapper = given.isEmpty() ? "resultList" : given;
    Element called = Model.zeebe(task, "calledDecision");
    called.set("decisionId", expressions.attribute(task, id));
    calls.bind(task, "decisionRef", called);

    ResultShape shape = shapes.get(id);
    String value = shape == null ? guessed(task, id, mapper) : shaped(shape, mapper);
    boolean isDirect = !variable.isEmpty() && value.equals(RESULT) && !mentionsResult(task);
    called.set("resultVariable", isDirect ? variable : Mappings.LOCAL + RESULT);
    if (!isDirect && !variable.isEmpty()) {
      mappings.add(task, "output", task, value, variable);
      if (Model.extensions(task, "executionListener").stream()
          .anyMatch(listener -> listener.get("event").equals("end"))) {
        report.review(
            task,
            "The variable '%s' is set by an output mapping, so the task's end listeners do not see it yet."
                .formatted(variable),
            "If a listener needs it, make that a start listener of the next element.");
      }
    }
    if (shape != null)
      ResultTypes.of(shape, mapper, value)
          .ifPresent(type -> mappings.setType(task, variable, type));
    if (variable.isEmpty() || mentionsResult(task)) {
      report.review(
          task,
          "decisionResult is a plain value now: a list only if the hit policy gives many rows, and a row only if there are several outputs.",
          "Change the mappings and listeners that read it.");
    }
    return true;
  }

  private static boolean mentionsResult(Element task) {
    return task.tree().stream()
        .anyMatch(each -> Model.isSource(each) && each.text().contains(RESULT));
  }

  private static String shaped(ResultShape shape, String mapper) {
    boolean hasRows = shape.outputs().size() > 1;
    String key = Feel.quote(shape.outputs().getFirst());
    String one = shape.isList() ? RESULT + "[1]" : RESULT;
    String all =
        shape.isList()
            ? "get or else(%s, [])".formatted(RESULT)
            : "if %s = null then [] else [%s]".formatted(RESULT, RESULT);
    return switch (mapper) {
      case "singleEntry" -> hasRows ? "get entries(%s).value[item != null][1]".formatted(one) : one;
      case "singleResult" ->
          hasRows ? one : "if %s = null then null else {%s: %s}".formatted(one, key, one);
      case "collectEntries" ->
          hasRows
              ? "flatten(for row in (%s) return get entries(row).value[item != null])"
                  .formatted(all)
              : all;
      default -> hasRows ? all : "for entry in (%s) return {%s: entry}".formatted(all, key);
    };
  }

  /// Assumes what the mapper is made for.
  private String guessed(Element task, String id, String mapper) {
    boolean isSingle = mapper.startsWith("single");
    boolean hasRows = !mapper.endsWith("Entry") && !mapper.endsWith("Entries");
    report.review(
        task,
        "The decision %s is not among the files. For its mapping %s it is taken to have %s%s."
            .formatted(
                Report.quote(id),
                mapper,
                hasRows ? "several outputs" : "one output",
                isSingle ? " and a hit policy that gives one row" : ""),
        "Convert the model together with its DMN file.");
    return isSingle
        ? RESULT
        : "if # = null then [] else if # instance of list then # else [#]".replace("#", RESULT);
  }
}
