package io.skep.gateway.statistics;

import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.engine.process.deployment.rollout.ReleaseStatus;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
import io.skep.domain.search.HistoryLoss;
import io.skep.gateway.statistics.ComparedVersions.Choice;
import io.skep.policy.access.PermissionBypass;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.HistoryLosses;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.ReadForbiddenException;
import io.skep.port.in.rollout.ProcessRollouts;
import io.skep.port.in.rollout.VersionComparisons;
import io.skep.port.out.Clock;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Compares two versions by counts of the history.
final class VersionComparisonsUseCase implements VersionComparisons {
  private static final Permit READ =
      new Permit(ResourceType.PROCESS_DEFINITION, PermissionType.READ_PROCESS_INSTANCE);

  /// The history may lack a few of a rollout's instances because the leaders' clocks differ.
  private static final double MIN_SHARE_IN_HISTORY = 0.9;

  private final ProcessRollouts rollouts;
  private final Queries queries;
  private final HistoryLosses losses;
  private final Clock clock;

  @Inject
  VersionComparisonsUseCase(
      ProcessRollouts rollouts, Queries queries, HistoryLosses losses, Clock clock) {
    this.rollouts = rollouts;
    this.queries = queries;
    this.losses = losses;
    this.clock = clock;
  }

  @Override
  public CompletionStage<Comparison> compare(TenantScope scope, Question question) {
    String id = question.bpmnProcessId();
    // The counts would be 0, which would look like too few instances.
    if (!scope.grants().reach(READ).has(id))
      return CompletableFuture.failedStage(
          new ReadForbiddenException(List.of(READ), "process '%s'".formatted(id)));
    TenantScope names = PermissionBypass.toNameProcesses(scope);
    return rollouts
        .status(names, question.tenantId(), id)
        .thenCompose(
            status ->
                new ComparedVersions(queries, names, status)
                    .choose(question)
                    .thenCompose(choice -> compare(scope, question, status, choice)));
  }

  private CompletionStage<Comparison> compare(
      TenantScope scope, Question question, ReleaseStatus status, Choice choice) {
    return new VersionSampler(queries, scope, choice.sinceMs())
        .compare(
            choice.baseline(),
            choice.candidate(),
            changesOf(status.rollout(), choice),
            clock.nowMs())
        .thenCompose(
            verdicts ->
                losses
                    .within(
                        scope,
                        choice.sinceMs(),
                        Long.MAX_VALUE,
                        question.tenantId(),
                        question.bpmnProcessId())
                    .thenApply(lost -> comparison(status, choice.sinceMs(), verdicts, lost)));
  }

  /// `null` unless the rollout has these two versions, and started before the period.
  private static @Nullable List<Long> changesOf(@Nullable Rollout rollout, Choice choice) {
    if (rollout == null
        || rollout.candidateKey() != choice.candidate().key()
        || rollout.defaultKey() != choice.baseline().key()
        || choice.sinceMs() < rollout.startedAtMs()) return null;
    return rollout.changedAtMs();
  }

  private static String warningOf(HistoryLoss.Cause cause) {
    return switch (cause) {
      case RETENTION -> "The period reaches beyond the retention, so instances may be missing.";
      case DELETION -> "Instances that ran in this period were deleted, and are not counted.";
      case GAP -> "The history has a gap in this period, so instances may be missing.";
    };
  }

  private static Comparison comparison(
      ReleaseStatus status, long sinceMs, Verdicts verdicts, List<HistoryLoss> lost) {
    Side baseline = verdicts.baseline().side();
    Side candidate = verdicts.candidate().side();
    var warnings = new ArrayList<String>();
    lost.stream().map(loss -> warningOf(loss.cause())).distinct().forEach(warnings::add);
    if (verdicts.cohorts().strata().isPooled())
      warnings.add(
          "The versions ran one after the other, so an outage or a change of the traffic may explain their differences.");
    if (verdicts.hasMisleadingTotals())
      warnings.add(
          "The shares of incidents differ, but not clearly among instances that started at the same time and got equally far.");
    warnOfRollout(status, sinceMs, baseline, candidate, warnings);
    for (Side side : List.of(baseline, candidate)) {
      if (side.migrated() > 0)
        warnings.add(
            "Version %d: %d of %d instances were migrated. They count for this version, in which they started."
                .formatted(side.version(), side.migrated(), side.instances()));
      if (side.figures().active() > 0)
        warnings.add(
            "Version %d: %d of %d instances are still running. The durations shown cover only the completed ones."
                .formatted(side.version(), side.figures().active(), side.instances()));
    }
    List<Measure> measures = verdicts.measures();
    return new Comparison(
        sinceMs,
        baseline,
        candidate,
        measures,
        Verdicts.overall(measures),
        verdicts.summary(measures),
        warnings);
  }

  /// Only a rollout without a condition gives both versions the same kind of instances.
  private static void warnOfRollout(
      ReleaseStatus status, long sinceMs, Side baseline, Side candidate, List<String> warnings) {
    Rollout rollout = status.rollout();
    if (rollout == null
        || !rollout.isRunning()
        || rollout.candidateKey() != candidate.processDefinitionKey()
        || rollout.defaultKey() != baseline.processDefinitionKey()
        || sinceMs < rollout.startedAtMs()) {
      warnings.add(
          "No running rollout of these versions covers the whole period, so their instances may have started at different times.");
      return;
    }
    if (!rollout.condition().isEmpty())
      warnings.add(
          "The rollout has a condition, so the versions get different kinds of instances.");
    long started = status.figures().instances();
    if (sinceMs == rollout.startedAtMs() && candidate.instances() < started * MIN_SHARE_IN_HISTORY)
      warnings.add(
          "The history has only %d of the %d instances of version %d. The others have expired or were deleted."
              .formatted(candidate.instances(), started, candidate.version()));
  }
}
