package io.skep.adapter.bpmn.decision;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.drools.io.ByteArrayResource;
import org.kie.dmn.api.core.DMNMessage;
import org.kie.dmn.api.core.DMNModel;
import org.kie.dmn.api.core.DMNResult;
import org.kie.dmn.api.core.DMNRuntime;
import org.kie.dmn.api.core.event.AfterEvaluateDecisionTableEvent;
import org.kie.dmn.api.core.event.DMNRuntimeEventListener;
import org.kie.dmn.core.internal.utils.DMNRuntimeBuilder;

/// Evaluates the decisions of a DMN file with Apache KIE.
final class KieTables implements DMNRuntimeEventListener {
  private final DMNRuntime runtime;
  private final DMNModel model;
  private List<Integer> matches = List.of();

  /// @param json of the value
  /// @param matches the numbers of the rules, from 1
  /// @param errors empty if the evaluation succeeded
  record Result(String json, List<Integer> matches, String errors) {}

  KieTables(String file) {
    runtime =
        DMNRuntimeBuilder.fromDefaults()
            .buildConfiguration()
            .fromResources(List.of(new ByteArrayResource(file.getBytes(UTF_8))))
            .getOrElseThrow(IllegalStateException::new);
    model = runtime.getModels().getFirst();
    if (model.hasErrors()) throw new AssertionError(model.getMessages().toString());
    runtime.addListener(this);
  }

  @Override
  public void afterEvaluateDecisionTable(AfterEvaluateDecisionTableEvent event) {
    matches = event.getMatches() == null ? List.of() : List.copyOf(event.getMatches());
  }

  Result evaluate(String decisionId, Map<String, Object> variables) {
    var context = runtime.newContext();
    variables.forEach(context::set);
    matches = List.of();
    DMNResult result = runtime.evaluateById(model, context, decisionId);
    return new Result(
        json(result.getDecisionResultById(decisionId).getResult()),
        matches,
        result.getMessages(DMNMessage.Severity.ERROR).stream()
            .map(DMNMessage::getText)
            .collect(joining("; ")));
  }

  /// As Skep writes it, if the names of each context are in alphabetical order.
  static String json(Object value) {
    return switch (value) {
      case null -> "null";
      case Boolean bool -> bool.toString();
      case BigDecimal number -> number.stripTrailingZeros().toPlainString();
      case List<?> list -> list.stream().map(KieTables::json).collect(joining(",", "[", "]"));
      case Map<?, ?> context ->
          new TreeMap<Object, Object>(context)
              .entrySet().stream()
                  .map(entry -> json(entry.getKey()) + ":" + json(entry.getValue()))
                  .collect(joining(",", "{", "}"));
      default -> '"' + value.toString() + '"';
    };
  }
}
