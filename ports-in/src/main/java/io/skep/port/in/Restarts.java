package io.skep.port.in;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.field.Condition;
import io.skep.port.in.query.ExpectedCount;
import io.skep.port.in.query.Preview;
import io.skep.port.out.Reply;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Begins ended root instances anew, with the variables, tags and business id that the history has
/// of them. Answers fail as those of [io.skep.port.in.query.Queries] do.
public interface Restarts {
  /// With the key of the ended instance behind it, the tag of the new one.
  String TAG_PREFIX = "restartOf:";

  /// How many instances one call restarts at most.
  int MAX_INSTANCES = 1_000;

  /// Fails with a [io.skep.domain.search.QueryRejectedException] if the instance runs or was called
  /// by another.
  CompletionStage<Result> restart(
      TenantScope scope, Caller caller, long processInstanceKey, Plan plan);

  /// The ended root instances that a filter finds, each by itself, in the order of their keys;
  /// unless the plan says again, without those that are restarts of others among them. Fails with a
  /// [io.skep.domain.search.QueryRejectedException] if there are more than [#MAX_INSTANCES].
  ///
  /// @param expected is compared with the count of [#preview]
  CompletionStage<List<Result>> restartAll(
      TenantScope scope, Caller caller, Condition filter, ExpectedCount expected, Plan plan);

  /// The ended root instances that a filter finds, including those that [#restartAll] skips because
  /// of an earlier restart. Changes nothing, and fails as that does.
  CompletionStage<Preview> preview(TenantScope scope, Condition filter);

  /// How to begin.
  ///
  /// @param elementIds empty to begin where the ended instance did
  /// @param version of the process; 0 for that of the ended instance, -1 for the newest
  /// @param variables take the place of those with the same names
  /// @param isAgain whether to restart also an instance that was already restarted
  record Plan(List<String> elementIds, int version, JsonObject variables, boolean isAgain) {}

  /// What has become of one ended instance.
  sealed interface Result {
    /// Of the ended instance.
    long endedKey();

    /// A new instance was created.
    record Restarted(long endedKey, long newKey) implements Result {}

    /// Nothing was done, as there is an instance from an earlier restart.
    record RestartedBefore(long endedKey, long newKey) implements Result {}

    /// The creation was rejected or refused, or it is not known what became of it.
    record NotRestarted(long endedKey, Reply reply) implements Result {}
  }
}
