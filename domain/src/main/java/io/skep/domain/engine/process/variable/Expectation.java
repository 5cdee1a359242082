package io.skep.domain.engine.process.variable;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.kernel.permission.OnlyProcesses;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.usertask.UserTasks;
import io.skep.domain.json.JsonEquality;
import io.skep.domain.json.JsonObject;
import io.skep.domain.limit.Footprint;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The precondition of a compare-and-set on variables: the values that they must have for the
/// change to be made.
///
/// @param readable the processes whose variables the sender may read, `null` for all. A comparison
///   reveals a value, and a role that may set variables is not always allowed to read them.
public record Expectation(List<Value> values, @Nullable OnlyProcesses readable) {

  /// What one variable must be.
  ///
  /// @param json canonical JSON text; empty if the variable must not exist
  public record Value(String name, String json) {}

  long heapBytes() {
    return values.stream()
        .mapToLong(each -> Footprint.of(each.name) + Footprint.of(each.json))
        .sum();
  }

  /// Rejects the turn's command unless all values are as expected, and returns whether it has.
  ///
  /// @param local whether only the variables of this scope count; else those that are visible in it
  boolean refuses(ElementInstance scope, boolean local, Turn turn) {
    String processId = scope.definition().bpmnProcessId();
    if (readable != null && !readable.has(processId)) {
      turn.reject(
          Reason.FORBIDDEN,
          "Expected the permission %s for '%s' to compare variables, but the caller does not have it"
              .formatted(CommandPermits.READ_INSTANCE, processId));
      return true;
    }
    // The values are set after the listeners, and an outer scope can change until then.
    if (!local && UserTasks.hasUpdatingListeners(scope, turn)) {
      turn.reject(
          Reason.INVALID_ARGUMENT,
          "Expected a local change, because the user task has updating listeners, but it is not local. To compare an outer variable, use the key of its scope");
      return true;
    }
    for (Value expected : values) {
      String difference = differenceOf(expected, scope.key(), local, turn);
      if (difference == null) continue;
      turn.reject(Reason.INVALID_STATE, difference + ". No variable was set");
      return true;
    }
    return false;
  }

  /// Quotes no value, because the rejection goes into records that others read.
  private static @Nullable String differenceOf(
      Value expected, long scopeKey, boolean local, Turn turn) {
    List<String> name = List.of(expected.name);
    JsonObject found =
        local ? Variables.local(scopeKey, name, turn) : Variables.visible(scopeKey, name, turn);
    if (expected.json.isEmpty())
      return found.isEmpty()
          ? null
          : "Expected variable '%s' not to exist, but it does".formatted(expected.name);
    if (found.isEmpty())
      return "Expected variable '%s' to have the given value, but it does not exist"
          .formatted(expected.name);
    return JsonEquality.same(found.value(0), expected.json.getBytes(UTF_8))
        ? null
        : "Expected variable '%s' to have the given value, but it has another one"
            .formatted(expected.name);
  }
}
