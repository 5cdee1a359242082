package io.skep.camunda7.further;

import static io.skep.camunda7.further.Run.rows;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The calls for decisions.
final class Decisions {
  private Decisions() {}

  static void use(Run run) {
    var decisions = run.engine().getDecisionService();
    for (long nights : List.of(0L, 2L, 7L))
      run.note(
          "nights " + nights,
          () ->
              rows(
                  decisions
                      .evaluateDecisionByKey("rate")
                      .variables(Map.of("nights", nights))
                      .evaluate(),
                  each -> new TreeMap<>(each.getEntryMapTyped()).toString()));
    run.note(
        "table",
        () -> decisions.evaluateDecisionTableByKey("rate", Map.of("nights", 7L)).getResultList());
    run.refused("missing", () -> decisions.evaluateDecisionByKey("missing").evaluate());
  }
}
