package io.skep.port.in.query;

import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.view.field.Condition;
import io.skep.port.in.TenantScope;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Finds the items of a batch, and changes nothing; [Batches#create] begins it.
///
/// Answers fail as those of [Queries] do, or with a [QueryRejectedException]: `INVALID_ARGUMENT` if
/// there are more than [Batches#MAX_ITEMS].
public interface BatchSelection {

  /// Of what a search with a filter finds, those that a type of batch applies to; for
  /// [BatchType#RESOLVE_INCIDENT] their active incidents and those of the instances that they have
  /// called, each once. A filter whose state excludes all that the type applies to is an
  /// `INVALID_ARGUMENT`.
  ///
  /// @param filter of decision instances for [BatchType#DELETE_DECISION_INSTANCE], of jobs or
  ///   timers for their types, else of process instances
  CompletionStage<List<BatchItem>> select(TenantScope scope, BatchType type, Condition filter);

  /// The same, but fails with `INVALID_STATE` unless [#preview] gives the expected count.
  CompletionStage<List<BatchItem>> select(
      TenantScope scope, BatchType type, Condition filter, ExpectedCount expected);

  /// Counts and lists what [#select] takes. For [BatchType#RESOLVE_INCIDENT] these are not the
  /// incidents, but the matching instances that have one, or have called an instance with one.
  CompletionStage<Preview> preview(TenantScope scope, BatchType type, Condition filter);

  /// The active incidents of a process instance and of all that it has called; `NOT_FOUND` if there
  /// is no such instance.
  CompletionStage<List<BatchItem>> incidentsOf(TenantScope scope, long processInstanceKey);

  /// One process instance to delete; `NOT_FOUND` if there is none, `INVALID_STATE` if it runs.
  CompletionStage<List<BatchItem>> endedInstance(TenantScope scope, long processInstanceKey);

  /// The decisions that were evaluated together; `NOT_FOUND` if there are none.
  CompletionStage<List<BatchItem>> decisionsOf(TenantScope scope, long evaluationKey);
}
