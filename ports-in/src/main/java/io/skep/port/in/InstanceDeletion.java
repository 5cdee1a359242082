package io.skep.port.in;

import io.skep.domain.access.caller.Caller;
import io.skep.port.in.query.BatchSelection;
import java.util.concurrent.CompletionStage;

/// Deletes one ended process instance from the history, for clients that take the answer to mean
/// that it is gone.
public interface InstanceDeletion {
  /// Completes when searches no longer find the instance, or after five seconds: it is deleted then
  /// as soon as its partition comes to it. Fails as [BatchSelection#endedInstance] and
  /// [Batches#create] do.
  CompletionStage<Void> delete(TenantScope scope, Caller caller, long processInstanceKey);
}
