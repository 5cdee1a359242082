package io.skep.adapter.history.index;

import io.skep.domain.engine.TurnCause.ClusterVariablesRead;
import io.skep.domain.engine.admin.clustervariable.ClusterVariable;
import io.skep.domain.expression.Expression;
import io.skep.domain.json.JsonObject;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The cluster variables that the expressions of one cause may have read: those that they name, or
/// all of the tenant if an expression does not name them, and for a decision.
final class ClusterVariableReads {
  /// The length of `camunda.vars.GROUP.NAME`.
  private static final int PATH_LENGTH = 4;

  private final Set<Expression> seen = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Set<String> names = new HashSet<>();
  private boolean isAll;

  /// A command that changes instances changes no cluster variable.
  private List<ClusterVariable> variables = List.of();

  private String tenantId = "";

  void add(ClusterVariablesRead read) {
    variables = read.variables();
    if (!read.tenantId().isEmpty()) tenantId = read.tenantId();
    Expression expression = read.expression();
    if (expression != null && !seen.add(expression)) return;
    List<List<String>> paths =
        expression == null
            ? List.of()
            : expression.paths().stream()
                .filter(path -> path.getFirst().equals("camunda"))
                .toList();
    isAll |= paths.isEmpty();
    for (List<String> path : paths) {
      if (path.size() > 1 && !path.get(1).equals("vars")) continue;
      if (path.size() < PATH_LENGTH) isAll = true;
      else names.add(path.get(PATH_LENGTH - 1));
    }
  }

  /// The value of [io.skep.domain.view.CauseFields#CLUSTER_VARIABLES]; `null` if none was read.
  @Nullable String textOrNull() {
    var cluster = new JsonObject.Builder();
    var tenant = new JsonObject.Builder();
    for (ClusterVariable each : variables) {
      if (!isAll && !names.contains(each.name())) continue;
      if (each.tenantId().isEmpty()) cluster.append(each.name(), each.value());
      else if (each.tenantId().equals(tenantId)) tenant.append(each.name(), each.value());
    }
    JsonObject global = cluster.build();
    JsonObject own = tenant.build();
    if (global.isEmpty() && own.isEmpty()) return null;
    return JsonObject.of(List.of("cluster", "tenant"), List.of(global.text(), own.text()))
        .toString();
  }
}
