package io.skep.domain.engine.operation.batch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.skep.domain.access.MaskedVariables;
import io.skep.domain.access.Permit;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.kernel.permission.Need;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.incident.Incident;
import io.skep.domain.engine.process.usertask.UserTasks;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.domain.engine.process.variable.VariableSizeLimit;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.Expression;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides what a [VariableUpdate] does for one incident, and changes nothing. A batch item and its
/// dry run use the same decision. A [RepairRun] then runs an ordinary [SetVariables], so that its
/// permission, audit entry and recorded cause are those of any other change.
public final class VariableUpdates {
  /// What the sender needs on the process of each incident, and on the cluster variables that the
  /// expression is to see.
  static final List<Permit> PERMITS =
      List.of(
          CommandPermits.UPDATE_INSTANCE,
          CommandPermits.READ_INSTANCE,
          CommandPermits.READ_CLUSTER_VARIABLE);

  /// The result for one incident.
  public sealed interface Decision {}

  /// The item fails.
  ///
  /// @param reason quotes no value, because others read the failures of a batch, and an erasure
  ///   does not remove them
  /// @param details what the evaluation has reported, which only a dry run shows
  public record Refused(String reason, List<String> details) implements Decision {
    Refused(String reason) {
      this(reason, List.of());
    }
  }

  /// The item can run.
  ///
  /// @param change `null` if the batch has set this variable for an earlier incident
  /// @param withCurrentInputs how to retry the incident
  public record Accepted(
      UpdatedScope scope,
      VariablePath path,
      @Nullable SetVariables change,
      boolean withCurrentInputs,
      List<String> warnings)
      implements Decision {}

  private VariableUpdates() {}

  /// The rejection of an expression that is not valid FEEL; `null` if there is none.
  static @Nullable Rejection syntaxRejection(VariableUpdate update, Turn turn) {
    try {
      expressionOf(update, turn);
      return null;
    } catch (IllegalArgumentException e) {
      return new Rejection(
          Reason.INVALID_ARGUMENT, "Expected a FEEL expression, but: %s".formatted(e.getMessage()));
    }
  }

  /// Decides the next item of a batch.
  public static Decision decide(RunningBatch batch, Turn turn) {
    return decide(
        requireNonNull(batch.work().variableUpdate()),
        requireNonNull(batch.next()).key(),
        batch,
        turn);
  }

  /// @param batch `null` in a dry run
  static Decision decide(
      VariableUpdate update, long incidentKey, @Nullable RunningBatch batch, Turn turn) {
    Incident incident = turn.sender().visible(turn.state().incidents().get(incidentKey));
    if (incident == null) return new Refused("Expected an active incident, but it is resolved");
    ElementInstance self = turn.state().elements().get(incident.elementInstanceKey());
    String processId = self.definition().bpmnProcessId();
    for (Permit permit : List.of(CommandPermits.UPDATE_INSTANCE, CommandPermits.READ_INSTANCE))
      if (!turn.sender().may(permit, processId))
        return new Refused(new Need(permit, processId).refusal().message());
    // Otherwise a second attempt would apply the expression to its own result.
    if (update.retries() && turn.state().elements().get(self.processInstanceKey()).isSuspended())
      return new Refused(
          "Expected an active process instance, but it is suspended: resume it first");

    UpdatedName name = UpdatedName.of(update, self, turn);
    if (!name.problem().isEmpty()) return new Refused(name.problem());
    Expression expression = expressionOf(update, turn);
    UpdateTarget target = UpdateTarget.of(self, name.path().variable(), expression, turn);
    UpdatedScope earlier = batch == null ? null : batch.updatedScope(target.scope().key());
    if (earlier != null)
      return earlier.conflictsWith(target.updated())
          ? new Refused(UpdatedScope.CONFLICT)
          : new Accepted(earlier, name.path(), null, target.withCurrentInputs(), List.of());
    if (target.scope().part(PartKind.USER_TASK) != 0
        && UserTasks.hasUpdatingListeners(target.scope(), turn))
      return new Refused(
          "Expected a variable that can be set at once, but it belongs to a user task with updating listeners: set it on the task");
    return expression == null
        ? accept(name, target, update.value().getBytes(UTF_8), List.of(), turn)
        : evaluate(update, name, expression, self, target, turn);
  }

  private static @Nullable Expression expressionOf(VariableUpdate update, Turn turn) {
    return update.expression().isEmpty() ? null : turn.reader().readExpression(update.expression());
  }

  private static Decision evaluate(
      VariableUpdate update,
      UpdatedName name,
      Expression expression,
      ElementInstance self,
      UpdateTarget target,
      Turn turn) {
    var denied = new ArrayList<String>();
    Evaluation evaluation =
        turn.evaluator()
            .evaluateRestricted(
                expression,
                self,
                target.hiddenLocal(),
                read -> {
                  boolean isHidden = update.hides(read, self, turn);
                  if (isHidden && denied.isEmpty()) denied.add(read);
                  return !isHidden;
                },
                read -> turn.sender().may(CommandPermits.READ_CLUSTER_VARIABLE, read));
    if (!denied.isEmpty())
      return new Refused(
          "Expected the permission %s to read the variable '%s' in an expression, but the caller does not have it"
              .formatted(MaskedVariables.REVEAL, denied.getFirst()));
    return switch (evaluation) {
      case Evaluation.Failure failure ->
          new Refused(
              "Expected a value from the expression, but its evaluation fails",
              List.of(failure.message()));
      case Evaluation.Value value -> {
        String problem = problemOf(value, update, turn);
        yield problem == null
            ? accept(name, target, value.json(), value.warnings(), turn)
            : new Refused("Expected a value from the expression, but " + problem, value.warnings());
      }
    };
  }

  private static @Nullable String problemOf(
      Evaluation.Value value, VariableUpdate update, Turn turn) {
    byte[] json = value.json();
    if (value.isNull() && !value.warnings().isEmpty()) return "it gives null with a warning";
    if (!value.isNull() && json[0] == 'n') return "it gives a function or a range";
    if (json.length > VariableSizeLimit.MAX_VALUE_BYTES)
      return "its result has more than %d bytes".formatted(VariableSizeLimit.MAX_VALUE_BYTES);
    if (!turn.evaluator().placedSecrets().isEmpty())
      return "it gives a secret reference, which only an input mapping can use";
    if (update.isPersonal() && new String(json, UTF_8).contains(MaskedVariables.MASK_JSON))
      return "it gives the mask " + MaskedVariables.MASK_JSON;
    return null;
  }

  private static Decision accept(
      UpdatedName name, UpdateTarget target, byte[] value, List<String> warnings, Turn turn) {
    VariablePath path = name.path();
    long scopeKey = target.scope().key();
    byte[] whole = path.writtenIn(Variables.local(scopeKey, List.of(path.variable()), turn), value);
    if (whole == null)
      return new Refused(
          "Expected each name before the last in '%s' to be an object, but one is missing or has another type"
              .formatted(path));
    if (whole.length > VariableSizeLimit.MAX_VALUE_BYTES)
      return new Refused(
          "Expected variable '%s' to have %d bytes at most, but it would have more"
              .formatted(path.variable(), VariableSizeLimit.MAX_VALUE_BYTES));
    JsonObject variable = new JsonObject.Builder().append(path.variable(), whole).build();
    return new Accepted(
        target.updated(),
        path,
        new SetVariables(scopeKey, variable, /* local */ true),
        target.withCurrentInputs(),
        name.warning().isEmpty()
            ? warnings
            : Stream.concat(Stream.of(name.warning()), warnings.stream()).toList());
  }
}
