package io.skep.domain.engine.admin.rollout;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Finds the reasons why a rollout could give an instance the start form or the webhook mapping of
/// another version.
final class StartConflicts {
  private StartConflicts() {}

  /// Why a version cannot be rolled out beside the default; `null` if it can.
  ///
  /// @param condition of the rollout; empty if it has none
  static @Nullable String of(
      ProcessDefinition current, ProcessDefinition candidate, String condition, Turn turn) {
    return null;
  }

  /// Why a release with a changed form cannot be rolled out; `null` if it can.
  ///
  /// @param memberProcessIds the IDs of the release's processes, without their tenant
  static @Nullable String ofForm(
      DeployedResource changedForm, Set<String> memberProcessIds, Turn turn) {
    return null;
  }
}
