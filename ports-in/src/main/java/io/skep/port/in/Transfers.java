package io.skep.port.in;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.engine.Answer.InstanceImported;
import io.skep.domain.engine.operation.transfer.ImportOptions;
import io.skep.domain.json.JsonObject;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Writes running instances down and installs them, in the format of
/// `docs/reference/instance-format.md`.
public interface Transfers {

  /// A running root instance with those it has called.
  ///
  /// @param source what the result calls this cluster
  /// @return fails with [io.skep.domain.search.QueryRejectedException] if it does not run or cannot
  ///   be written down, with [io.skep.port.in.query.ReadForbiddenException] unless the caller may
  ///   read the instances of all its processes, and with [io.skep.port.in.query.ReadingException]
  ///   if its partition cannot be asked
  CompletionStage<JsonObject> export(long processInstanceKey, String source, TenantScope scope);

  /// Installs instances, each by itself.
  ///
  /// @return one result for each, in their order; never fails
  CompletionStage<List<InstanceImported>> install(
      List<JsonObject> instances, ImportOptions options, Caller caller, TenantScope scope);
}
