package io.skep.domain.engine.admin.clustervariable;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.*;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableEvent.ClusterVariableDeleted;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableEvent.ClusterVariableSet;
import io.skep.domain.engine.process.deployment.Distributions;
import io.skep.domain.json.JsonEquality;
import io.skep.domain.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Handles the commands of cluster variables, and distributes each change to all partitions. Any
/// expression may read any of the variables, so their total size is limited.
public final class ClusterVariables {
  /// The maximum total size of all names, values and metadata.
  static final int MAX_BYTES = 256 << 10;

  private ClusterVariables() {}

  public static void process(ClusterVariableCommand command, Turn turn) {
    switch (command) {
      case CreateClusterVariable(
              String name,
              byte[] value,
              String tenantId,
              boolean holdsSecrets,
              JsonObject metadata) -> {
        if (turn.state().clusterVariables().find(name, tenantId) != null) {
          turn.reject(
              Reason.ALREADY_EXISTS,
              "Expected to create cluster variable '%s'%s, but a variable with this name already exists"
                  .formatted(name, of(tenantId)));
          return;
        }
        if (name.isBlank()) {
          turn.reject(
              Reason.INVALID_ARGUMENT,
              "Expected a cluster variable to have a name, but it has none");
          return;
        }
        set(
            new ClusterVariable(turn.lastKey() + 1, name, tenantId, value, holdsSecrets, metadata),
            turn);
      }
      case UpdateClusterVariable(
              String name,
              byte[] value,
              String tenantId,
              boolean replacesMetadata,
              JsonObject given,
              String expected) -> {
        ClusterVariable known = find("update", name, tenantId, turn);
        if (known == null) return;
        if (!expected.isEmpty() && !JsonEquality.same(known.value(), expected.getBytes(UTF_8))) {
          turn.reject(
              Reason.INVALID_STATE,
              "Expected cluster variable '%s'%s to have the given value, but it has another one"
                  .formatted(name, of(tenantId)));
          return;
        }
        JsonObject metadata = replacesMetadata ? given : known.metadata();
        set(
            new ClusterVariable(known.key(), name, tenantId, value, known.holdsSecrets(), metadata),
            turn);
      }
      case DeleteClusterVariable(String name, String tenantId) -> {
        ClusterVariable known = find("delete", name, tenantId, turn);
        if (known == null) return;
        long key = turn.nextKey();
        turn.append(new ClusterVariableDeleted(key, known));
        distribute(
            key, new Answer.Done(known.key()), new DistributeClusterVariableDeletion(known), turn);
      }
      case DistributeClusterVariable(ClusterVariable variable) ->
          turn.append(new ClusterVariableSet(variable.key(), variable));
      case DistributeClusterVariableDeletion(ClusterVariable variable) ->
          turn.append(new ClusterVariableDeleted(variable.key(), variable));
    }
  }

  private static String of(String tenantId) {
    return tenantId.isEmpty() ? "" : " of tenant '%s'".formatted(tenantId);
  }

  private static @Nullable ClusterVariable find(
      String verb, String name, String tenantId, Turn turn) {
    ClusterVariable known = turn.state().clusterVariables().find(name, tenantId);
    if (known == null) {
      turn.reject(
          Reason.NOT_FOUND,
          "Expected to %s cluster variable '%s'%s, but there is none"
              .formatted(verb, name, of(tenantId)));
    }
    return known;
  }

  /// @param variable if it is new, its key is the key of this change
  private static void set(ClusterVariable variable, Turn turn) {
    long bytes = turn.state().clusterVariables().bytesWith(variable);
    if (bytes > MAX_BYTES) {
      turn.reject(
          Reason.INVALID_ARGUMENT,
          "Expected all cluster variables to take %d bytes at most, but with '%s' they take %d"
              .formatted(MAX_BYTES, variable.name(), bytes));
      return;
    }
    long key = turn.nextKey();
    turn.append(new ClusterVariableSet(key, variable));
    Answer answer =
        variable.isPlain()
            ? new Answer.Done(variable.key())
            : new Answer.ClusterVariableDescribed(variable.holdsSecrets(), variable.metadata());
    distribute(key, answer, new DistributeClusterVariable(variable), turn);
  }

  /// @param key identifies the change, because an earlier change of the variable may be in transit
  private static void distribute(long key, Answer answer, Command message, Turn turn) {
    Distributions.begin(key, answer, List.of(message), turn);
  }
}
