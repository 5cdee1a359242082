package io.skep.cli.rollout;

import io.skep.api.model.RolloutStatus;
import io.skep.api.model.WithheldVersion;
import io.skep.cli.output.Problem;
import java.util.List;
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

  /// The version to which a dry run migrates: the one that the server would make the default.
  ///
  /// @param named by the user; `null` if none is
  /// @throws Problem if there is none, it is in the other direction, or the guard has stopped it
  int target(RolloutStatus status, @Nullable Integer named) {
    int version = named == null ? implied(status) : named;
    if (leaves(version, status.defaultVersion().version()))
      throw new Problem(
          this == PROMOTION
              ? "Version %d is older than the default. Use 'skep process rollback'"
                  .formatted(version)
              : "Version %d is newer than the default. Use 'skep process promote'"
                  .formatted(version));
    if (this == PROMOTION && status.hasRollout() && status.rollout().version() == version)
      new StatusReport(status).requireRunning();
    return version;
  }

  private int implied(RolloutStatus status) {
    int current = status.defaultVersion().version();
    List<WithheldVersion> withheld = status.withheldVersions();
    if (this == PROMOTION && new StatusReport(status).isRunning()) {
      int rolling = status.rollout().version();
      for (WithheldVersion each : withheld)
        if (each.version() > rolling && each.state().equals("STAGED"))
          throw new Problem(
              "Version %d is in a rollout, and version %d is staged. Add %s N"
                  .formatted(rolling, each.version(), option));
    } else if (this == PROMOTION && !withheld.isEmpty()) {
      WithheldVersion newest = withheld.getFirst();
      if (newest.version() > current && newest.state().equals("STAGED")) return newest.version();
    }
    if (status.hasRollout()) return this == PROMOTION ? status.rollout().version() : current;
    throw new Problem(
        "No rollout of %s is running. Add %s N".formatted(status.processDefinitionId(), option));
  }
}
