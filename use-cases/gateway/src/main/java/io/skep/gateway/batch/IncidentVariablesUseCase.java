package io.skep.gateway.batch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.access.MaskedVariables;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.caller.MaskGuard;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.audit.Failure;
import io.skep.domain.engine.kernel.permission.Need;
import io.skep.domain.engine.operation.batch.BatchCommand.TryVariableUpdate;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.VariablePath;
import io.skep.domain.engine.operation.batch.VariableUpdate;
import io.skep.domain.limit.Limit;
import io.skep.domain.search.QueryRejectedException;
import io.skep.port.in.IncidentVariables;
import io.skep.port.in.Reveals;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Applies a caller's masks and permissions to a variable update, and previews it.
final class IncidentVariablesUseCase implements IncidentVariables {
  private static final Permit EVALUATE =
      new Permit(ResourceType.EXPRESSION, PermissionType.EVALUATE);

  private final BatchDryRunsUseCase dryRuns;

  @Inject
  IncidentVariablesUseCase(BatchDryRunsUseCase dryRuns) {
    this.dryRuns = dryRuns;
  }

  @Override
  public VariableUpdate prepare(
      TenantScope scope, String name, String value, String expression, boolean retries) {
    Limit.BATCH_VALUE.check((value + expression).getBytes(UTF_8).length);
    if (!expression.isEmpty() && !scope.grants().reach(EVALUATE).isAll()) {
      Rejection refusal = new Need(EVALUATE, "*").refusal();
      throw new QueryRejectedException(refusal.reason(), refusal.message());
    }
    MaskGuard guard = scope.guard();
    VariablePath path = VariablePath.parse(name);
    boolean isPersonal =
        guard.personal().has(name) || (path != null && guard.personal().has(path.variable()));
    // Also if other commands ignore such a value: here it is all that the caller asks for.
    if (isPersonal && guard.overwrite() != MaskGuard.Overwrite.ALLOW)
      throw new QueryRejectedException(
          Rejection.Reason.FORBIDDEN,
          "Expected the permission %s to set the variable '%s', which is masked for the caller, but the caller does not have it"
              .formatted(MaskedVariables.REVEAL, name));
    boolean mayMaskCopy = guard.protectsCopies() && value.equals(MaskedVariables.MASK_JSON);
    if (mayMaskCopy || (isPersonal && value.contains(MaskedVariables.MASK_JSON)))
      throw new QueryRejectedException(
          Rejection.Reason.INVALID_ARGUMENT,
          "Expected a new value for the variable '%s', but it is or contains the mask %s"
              .formatted(name, MaskedVariables.MASK_JSON));
    return new VariableUpdate(
        name, value, expression, retries, scope.masked().patterns(), isPersonal);
  }

  @Override
  public CompletionStage<Trial> tryOut(
      TenantScope scope, VariableUpdate update, List<BatchItem> incidents) {
    List<BatchItem> tried =
        incidents.stream().sorted(BatchItem.BY_INSTANCE).limit(MAX_TRIED).toList();
    var counts = new TrialCounts();
    CompletableFuture<Void> done = completedFuture(null);
    for (int from = 0; from < tried.size(); from += BatchDryRunsUseCase.AT_ONCE) {
      List<BatchItem> some =
          tried.subList(from, Math.min(tried.size(), from + BatchDryRunsUseCase.AT_ONCE));
      // The console abandons a preview when its user continues to type.
      done =
          done.thenCompose(
              _ ->
                  scope.cancellation().isCancelled()
                      ? completedFuture(null)
                      : tryOut(scope, update, some, counts));
    }
    return done.thenApply(_ -> reported(counts.trial(), update, scope.reveals()));
  }

  private CompletableFuture<Void> tryOut(
      TenantScope scope, VariableUpdate update, List<BatchItem> some, TrialCounts counts) {

    List<CompletableFuture<Answer>> answers =
        some.stream()
            .map(item -> new TryVariableUpdate(item.key(), update, true))
            .map(command -> dryRuns.ask(scope.restrict(command)))
            .toList();
    return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
        .thenRun(
            () -> {
              for (int i = 0; i < some.size(); i++)
                counts.add(some.get(i), tried(answers.get(i).join()));
            });
  }

  /// The engine reports the failure of an item in its answer, so a rejection concerns the request.
  private static Answer.VariableUpdateTried tried(Answer answer) {
    if (!(answer instanceof Rejection rejection)) return (Answer.VariableUpdateTried) answer;
    if (rejection.reason() == Rejection.Reason.INVALID_ARGUMENT)
      throw new QueryRejectedException(rejection.reason(), rejection.message());
    throw new ReadingException(rejection.message(), new Reply.Answered(rejection));
  }

  /// Reports to the audit log which instances' personal values the result may show.
  private static Trial reported(Trial trial, VariableUpdate update, Reveals reveals) {
    if (!update.isPersonal() && update.expression().isEmpty() && !update.retries()) return trial;
    for (Change change : trial.changes()) reveals.read(change.incident().processInstanceKey());
    for (Failure failure : trial.failures()) reveals.read(failure.processInstanceKeys().getFirst());
    return trial;
  }
}
