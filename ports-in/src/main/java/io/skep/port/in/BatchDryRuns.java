package io.skep.port.in;

import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.engine.operation.dryrun.Effect;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Reports what a batch of migrations or modifications would do, without changing anything.
public interface BatchDryRuns {
  /// The most refusal reasons that a summary lists, and the most instances for each reason.
  int MAX_NAMED = 100;

  /// Tries the work on each item separately, against the current state. Fails with a
  /// [ReadingException] if a partition does not respond.
  ///
  /// @param work a migration or a modification
  CompletionStage<Summary> tryOut(BatchWork work, List<BatchItem> items, TenantScope scope);

  /// The result of a dry run. The numbers count process instances.
  ///
  /// @param completed accepted instances that would complete immediately
  /// @param terminated instances that would be terminated, immediately or after their listeners
  /// @param withNewIncidents instances that would get an incident
  /// @param incomplete instances for which not all effects are known or counted
  /// @param effects of all accepted instances, ordered by subject and action
  /// @param refusals the most frequent first
  /// @param outdatedJobs of all accepted instances
  record Summary(
      int accepted,
      int refused,
      int completed,
      int terminated,
      int withNewIncidents,
      int incomplete,
      List<EffectCount> effects,
      List<Refusal> refusals,
      List<OutdatedJobs.Group> outdatedJobs) {}

  /// How often one kind of effect would occur.
  record EffectCount(Effect.Subject subject, Effect.Action action, long count) {}

  /// Instances that would be refused for one reason.
  ///
  /// @param message with `KEY` in place of the instance's key
  /// @param processInstanceKeys the first [#MAX_NAMED] of them
  record Refusal(
      Rejection.Reason reason, String message, int count, List<Long> processInstanceKeys) {}
}
