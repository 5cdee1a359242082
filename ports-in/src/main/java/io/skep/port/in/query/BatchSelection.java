package io.skep.port.in.query;

import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.view.field.Condition;
import io.skep.port.in.TenantScope;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Finds the items of a batch operation, and changes nothing. [Batches#create] starts the batch.
///
/// The returned stages fail like those of [Queries], or with a [QueryRejectedException]:
/// `INVALID_ARGUMENT` if there are more than [Batches#MAX_ITEMS] items.
public interface BatchSelection {

  /// Selects the items that match a filter and that the batch type applies to. For
  /// [BatchType#RESOLVE_INCIDENT], these are the active incidents of the matching instances and of
  /// the instances that they have called, each once. Fails with `INVALID_ARGUMENT` if the filter's
  /// state excludes everything that the type applies to.
  ///
  /// @param filter on decision instances for [BatchType#DELETE_DECISION_INSTANCE], on incidents for
  ///   [BatchType#UPDATE_VARIABLE], on jobs or timers for their batch types, and otherwise on
  ///   process instances
  CompletionStage<List<BatchItem>> select(TenantScope scope, BatchType type, Condition filter);

  /// Selects the same items, but fails with `INVALID_STATE` unless [#preview] gives the expected
  /// count.
  CompletionStage<List<BatchItem>> select(
      TenantScope scope, BatchType type, Condition filter, ExpectedCount expected);

  /// Counts and lists what [#select] selects. For [BatchType#RESOLVE_INCIDENT] these are not the
  /// incidents, but the matching instances that have one, or have called an instance with one.
  CompletionStage<Preview> preview(TenantScope scope, BatchType type, Condition filter);

  /// Counts selected incidents by element, and finds the notes on them that the caller may read.
  CompletionStage<IncidentSummary> summarize(TenantScope scope, List<BatchItem> incidents);

  /// Selects the active incidents of a process instance and of the instances that it has called.
  /// Fails with `NOT_FOUND` if there is no such instance.
  CompletionStage<List<BatchItem>> incidentsOf(TenantScope scope, long processInstanceKey);

  /// Selects one process instance for deletion. Fails with `NOT_FOUND` if it does not exist, and
  /// with `INVALID_STATE` if it is still running.
  CompletionStage<List<BatchItem>> endedInstance(TenantScope scope, long processInstanceKey);

  /// Selects the decision instances of one evaluation. Fails with `NOT_FOUND` if there are none.
  CompletionStage<List<BatchItem>> decisionsOf(TenantScope scope, long evaluationKey);
}
