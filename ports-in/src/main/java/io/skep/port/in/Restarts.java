package io.skep.port.in;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.field.Condition;
import io.skep.port.in.query.ExpectedCount;
import io.skep.port.in.query.Preview;
import io.skep.port.out.Reply;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Restarts ended root process instances: creates new instances with the variables, tags and
/// business ID from the history. The returned stages fail like [io.skep.port.in.query.Queries].
public interface Restarts {
  /// The new instance is tagged with this prefix, followed by the key of the ended instance.
  String TAG_PREFIX = "restartOf:";

  /// How many instances one call restarts at most.
  int MAX_INSTANCES = 1_000;

  /// Restarts one instance. Fails with a [io.skep.domain.search.QueryRejectedException] if it is
  /// still running or was called by another instance.
  CompletionStage<Result> restart(
      TenantScope scope, Caller caller, long processInstanceKey, Plan plan);

  /// Restarts each ended root instance that matches a filter separately, in key order. Unless
  /// [Plan#isAgain] is set, it skips matches that are restarts of other matches. Fails with a
  /// [io.skep.domain.search.QueryRejectedException] if there are more than [#MAX_INSTANCES].
  ///
  /// @param expected is compared with the count of [#preview]
  CompletionStage<List<Result>> restartAll(
      TenantScope scope, Caller caller, Condition filter, ExpectedCount expected, Plan plan);

  /// Lists the ended root instances that match a filter, including those that [#restartAll] skips
  /// because of an earlier restart. Changes nothing, and fails like [#restartAll].
  CompletionStage<Preview> preview(TenantScope scope, Condition filter);

  /// How to start the new instance.
  ///
  /// @param elementIds the elements to start at; empty to start where the ended instance did
  /// @param version of the process; 0 for that of the ended instance, -1 for the newest
  /// @param variables override the variables with the same names
  /// @param isAgain whether to also restart an instance that was already restarted
  record Plan(List<String> elementIds, int version, JsonObject variables, boolean isAgain) {}

  /// The outcome for one ended instance.
  sealed interface Result {
    /// The key of the ended instance.
    long endedKey();

    /// A new instance was created.
    record Restarted(long endedKey, long newKey) implements Result {}

    /// Nothing was done, as there is an instance from an earlier restart.
    record RestartedBefore(long endedKey, long newKey) implements Result {}

    /// The creation was rejected or refused, or its outcome is unknown.
    record NotRestarted(long endedKey, Reply reply) implements Result {}
  }
}
