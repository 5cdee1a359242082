package io.skep.port.in;

import io.skep.domain.access.caller.Caller;
import io.skep.port.in.query.BatchSelection;
import java.util.concurrent.CompletionStage;

/// Deletes one ended process instance from the history, for clients that expect the instance to be
/// gone when they get the response.
public interface InstanceDeletion {
  /// Completes when searches no longer find the instance, or after five seconds, in which case its
  /// partition deletes it later. Fails like [BatchSelection#endedInstance] and [Batches#create].
  CompletionStage<Void> delete(TenantScope scope, Caller caller, long processInstanceKey);
}
