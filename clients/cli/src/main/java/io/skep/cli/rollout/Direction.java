package io.skep.cli.rollout;

import io.skep.api.model.RolloutStatus;
import io.skep.cli.output.Problem;
import org.jspecify.annotations.Nullable;

/// The two ways in which the default version changes.
enum Direction {
  PROMOTION("/promotion", "Promoted", "--version"),
  ROLLBACK("/rollback", "Rolled back", "--to-version");

  private final String call;
  private final String done;
  private final String option;

  Direction(String call, String done, String option) {
    this.call = call;
    this.done = done;
    this.option = option;
  }

  /// The end of its path in the API.
  String call() {
    return call;
  }

  /// Begins the report of its success.
  String done() {
    return done;
  }

  /// Whether the change moves away from a version. The instances of other versions have no reason
  /// to migrate: a rollback from 3 to 2 is not about those of version 1.
  boolean leaves(int version, int target) {
    return this == PROMOTION ? version < target : version > target;
  }

  /// The version to which a dry run migrates. Otherwise the server chooses it.
  ///
  /// @param named by the user; `null` if none is
  /// @throws Problem if neither the user nor a rollout names one, or it is in the other direction
  int target(RolloutStatus status, @Nullable Integer named) {
    int current = status.defaultVersion().version();
    if (named == null) {
      if (this == ROLLBACK && status.hasRollout()) return current;
      if (this == PROMOTION && new StatusReport(status).isRunning())
        return status.rollout().version();
      throw new Problem(
          "No rollout of %s is running. Add %s N".formatted(status.processDefinitionId(), option));
    }
    if (leaves(named, current))
      throw new Problem(
          this == PROMOTION
              ? "Version %d is older than the default. Use 'skep process rollback'".formatted(named)
              : "Version %d is newer than the default. Use 'skep process promote'"
                  .formatted(named));
    return named;
  }
}
