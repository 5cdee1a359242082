package io.skep.domain.engine.operation.batch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.skep.domain.access.MaskedVariables;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Answer.VariableUpdateTried;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.operation.batch.BatchCommand.TryVariableUpdate;
import io.skep.domain.engine.operation.batch.RepairRun.Result;
import io.skep.domain.engine.operation.batch.VariableUpdates.Accepted;
import io.skep.domain.engine.operation.batch.VariableUpdates.Refused;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.limits.InstanceSizeLimit;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/// Answers a [TryVariableUpdate], with the values that its sender may read.
public final class RepairPreview {
  /// A dry run shows this many characters of each value and warning.
  private static final int SHOWN_CHARS = 500;

  private static final int SHOWN_WARNINGS = 5;

  /// Each variable of a job is searched among the former ones, so their number must be bounded.
  private static final int COMPARED_VARIABLES = 1_000;

  private RepairPreview() {}

  /// For entries with [io.skep.domain.engine.Replayed#REPAIRS_IN_TWO_STEPS], which try no retry.
  static void answerWithoutRetry(TryVariableUpdate command, Turn turn) {
    Answer answer =
        of(
            command,
            accepted -> {
              SetVariables change = requireNonNull(accepted.change());
              String excess =
                  InstanceSizeLimit.excessOf(
                      change.elementInstanceKey(), change.variables(), change.local(), turn);
              return new Result(excess == null ? "" : excess, List.of(), 0);
            },
            turn);
    if (answer instanceof Rejection rejection) turn.reject(rejection);
    else turn.answer(answer);
  }

  /// Returns a [VariableUpdateTried], or a [Rejection] if the expression is not valid.
  ///
  /// @param trial makes the change in the turn, which the caller then rolls back
  public static Answer of(TryVariableUpdate command, Function<Accepted, Result> trial, Turn turn) {
    Rejection invalid = VariableUpdates.syntaxRejection(command.update(), turn);
    if (invalid != null) return invalid;
    return switch (VariableUpdates.decide(command.update(), command.incidentKey(), null, turn)) {
      case Refused(String reason, List<String> details) -> failed(reason, details);
      case Accepted accepted -> tried(command, accepted, trial, turn);
    };
  }

  private static Answer tried(
      TryVariableUpdate command, Accepted accepted, Function<Accepted, Result> trial, Turn turn) {
    VariableUpdate update = command.update();
    ElementInstance scope = turn.state().elements().get(accepted.scope().key());
    String scopeElementId = scope.element().id();
    String oldValue = oldValue(update, accepted.path(), scope, turn);
    byte[] newValue = accepted.path().readIn(requireNonNull(accepted.change()).variables());
    long selfKey = turn.state().incidents().get(command.incidentKey()).elementInstanceKey();
    JsonObject before = Variables.visible(selfKey, List.of(), turn);

    Result result = trial.apply(accepted);

    if (!result.failure().isEmpty()) return failed(result.failure(), result.remarks());
    Job job = command.showsJob() ? turn.state().jobs().get(result.jobKey()) : null;
    return new VariableUpdateTried(
        "",
        accepted.scope(),
        scopeElementId,
        oldValue,
        shown(requireNonNull(newValue)),
        shown(Stream.concat(result.remarks().stream(), accepted.warnings().stream()).toList()),
        job == null ? null : received(job, before, update, turn));
  }

  private static Answer failed(String reason, List<String> details) {
    return new VariableUpdateTried(reason, null, "", "", "", shown(details), null);
  }

  private static String oldValue(
      VariableUpdate update, VariablePath path, ElementInstance scope, Turn turn) {
    JsonObject found = Variables.local(scope.key(), List.of(path.variable()), turn);
    if (found.isEmpty()) return "";
    if (update.hides(path.variable(), scope, turn)) return MaskedVariables.MASK_JSON;
    byte[] value = path.readIn(found);
    return value == null ? "" : shown(value);
  }

  private static NextJob received(Job job, JsonObject before, VariableUpdate update, Turn turn) {
    ElementInstance self = turn.state().elements().get(job.origin().elementInstanceKey());
    JsonObject all = Variables.visible(self.key(), List.of(), turn);
    var changed = new ArrayList<NextJob.Variable>();
    var others = new ArrayList<NextJob.Variable>();
    for (int i = 0; i < Math.min(all.size(), COMPARED_VARIABLES); i++) {
      String name = all.name(i);
      boolean isMasked = update.hides(name, self, turn);
      int at = before.indexOf(name);
      boolean isChanged = !isMasked && (at < 0 || !before.hasValue(at, all, i));
      List<NextJob.Variable> kind = isChanged ? changed : others;
      if (kind.size() == NextJob.MAX_VARIABLES) continue;
      String value = isMasked ? MaskedVariables.MASK_JSON : shown(all.value(i));
      kind.add(new NextJob.Variable(name, value, isChanged));
    }
    List<NextJob.Variable> listed =
        Stream.concat(changed.stream(), others.stream()).limit(NextJob.MAX_VARIABLES).toList();
    return new NextJob(job.type(), self.element().id(), listed, all.size() - listed.size());
  }

  private static String shown(byte[] json) {
    // A character has at most four bytes.
    return shown(new String(json, 0, Math.min(json.length, 4 * (SHOWN_CHARS + 1)), UTF_8));
  }

  private static List<String> shown(List<String> warnings) {
    return warnings.stream().limit(SHOWN_WARNINGS).map(RepairPreview::shown).toList();
  }

  private static String shown(String text) {
    return text.codePointCount(0, text.length()) <= SHOWN_CHARS
        ? text
        : text.substring(0, text.offsetByCodePoints(0, SHOWN_CHARS)) + "…";
  }
}
