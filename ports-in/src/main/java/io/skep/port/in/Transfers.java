package io.skep.port.in;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.engine.Answer.InstanceImported;
import io.skep.domain.engine.operation.transfer.ImportOptions;
import io.skep.domain.json.JsonObject;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Exports and imports running process instances, in the format of
/// `docs/reference/instance-format.md`.
public interface Transfers {

  /// Exports a running root instance with the instances that it has called.
  ///
  /// @param source the name of this cluster in the result
  /// @return fails with [io.skep.domain.search.QueryRejectedException] if it is not running or
  ///   cannot be exported, with [io.skep.port.in.query.ReadForbiddenException] unless the caller
  ///   may read the instances of all its processes, and with
  ///   [io.skep.port.in.query.ReadingException] if its partition is unreachable
  CompletionStage<JsonObject> export(long processInstanceKey, String source, TenantScope scope);

  /// Imports each instance separately.
  ///
  /// @return one result for each instance, in the same order; never fails
  CompletionStage<List<InstanceImported>> install(
      List<JsonObject> instances, ImportOptions options, Caller caller, TenantScope scope);
}
