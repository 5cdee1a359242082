package io.skep.mover.operaton;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.mover.source.Evaluator;
import io.skep.mover.source.Notes;
import java.util.List;

/// One process instance while it is read: a root, or one that was called.
///
/// @param tenantId as deployments name it
record Member(
    String id,
    String tenantId,
    boolean isSuspended,
    Definition definition,
    ActivityTree tree,
    EngineApi api,
    Evaluator evaluator,
    Notes notes) {

  /// What it has at a path such as `/task`.
  List<JsonNode> list(String resource) {
    return api.list(resource + "?processInstanceId=%s", id);
  }

  /// The activities that are in its tree now, each before its children.
  List<Activity> activities() {
    return tree.root().all();
  }

  JsonNode evaluate(String expression, Activity scope) {
    return evaluator.evaluate(expression, scope.visibleVariables(), tenantId);
  }
}
