package io.skep.camunda7.decision;

import io.skep.camunda7.repository.Definitions;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The `DecisionService`.
public final class DecisionCalls {
  private final Definitions definitions;

  public DecisionCalls(Definitions definitions) {
    this.definitions = definitions;
  }

  public Object evaluateDecisionByKey(String key) {
    return new Evaluation(definitions, false, key, false).proxy();
  }

  public Object evaluateDecisionById(String id) {
    return new Evaluation(definitions, false, id, true).proxy();
  }

  public Object evaluateDecisionTableByKey(String key) {
    return new Evaluation(definitions, true, key, false).proxy();
  }

  public Object evaluateDecisionTableById(String id) {
    return new Evaluation(definitions, true, id, true).proxy();
  }

  public Object evaluateDecisionTableByKey(String key, @Nullable Map<String, ?> variables) {
    return evaluateDecisionTableByKeyAndVersion(key, null, variables);
  }

  public Object evaluateDecisionTableByKeyAndVersion(
      String key, @Nullable Integer version, @Nullable Map<String, ?> variables) {
    return new Evaluation(definitions, true, key, false)
        .version(version)
        .variables(variables)
        .evaluate();
  }

  public Object evaluateDecisionTableById(String id, @Nullable Map<String, ?> variables) {
    return new Evaluation(definitions, true, id, true).variables(variables).evaluate();
  }
}
