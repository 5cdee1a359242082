package io.skep.port.in.query;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.port.in.TenantScope;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/// Deletes the history of a deleted resource.
public interface ResourceHistory {

  /// The batch operation that deletes the history.
  record Deletion(long batchKey, BatchType type) {}

  /// Starts deleting the ended instances of a process, or the evaluations of a DMN file.
  ///
  /// @param resourceKey of a resource that the same caller has just deleted
  /// @param operationReference 0 for none
  /// @param scope only what the caller may delete is deleted
  /// @return the batch, or the first of several; empty if the history has nothing. Fails with a
  ///   [ReadingException] whose reply is a refusal that clients do not retry automatically
  CompletionStage<Optional<Deletion>> delete(
      long resourceKey, long operationReference, TenantScope scope, Caller caller);
}
