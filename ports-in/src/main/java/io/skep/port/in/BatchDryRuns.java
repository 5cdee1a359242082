package io.skep.port.in;

import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.engine.operation.dryrun.Effect;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Tells what a batch of migrations or modifications would do, and changes nothing.
public interface BatchDryRuns {
  /// A summary names so many reasons of refusals, and so many instances for each.
  int MAX_NAMED = 100;

  /// Tries the work on each item by itself, against the state as it is then. Fails with a
  /// [ReadingException] if a partition does not answer.
  ///
  /// @param work a migration or a modification
  CompletionStage<Summary> tryOut(BatchWork work, List<BatchItem> items, TenantScope scope);

  /// Numbers count instances.
  ///
  /// @param completed those of the accepted that would complete at once
  /// @param terminated those that would be terminated, at once or when listeners are done
  /// @param withNewIncidents those that would get an incident
  /// @param incomplete those of which not all effects are known or counted
  /// @param effects of all that are accepted, in the order of subjects and actions
  /// @param refusals the most frequent first
  record Summary(
      int accepted,
      int refused,
      int completed,
      int terminated,
      int withNewIncidents,
      int incomplete,
      List<EffectCount> effects,
      List<Refusal> refusals) {}

  /// How often something would happen.
  record EffectCount(Effect.Subject subject, Effect.Action action, long count) {}

  /// Instances that would be refused for one reason.
  ///
  /// @param message with `KEY` in place of the instance's key
  /// @param processInstanceKeys the first [#MAX_NAMED] of them
  record Refusal(
      Rejection.Reason reason, String message, int count, List<Long> processInstanceKeys) {}
}
