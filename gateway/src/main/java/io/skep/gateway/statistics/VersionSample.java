package io.skep.gateway.statistics;

import io.skep.domain.engine.process.deployment.rollout.ListedVersion;
import io.skep.port.in.rollout.VersionComparisons.Side;
import java.util.Map;

/// The instances that started in one version.
///
/// @param sums the source of the side's figures, with the histogram of the durations
record VersionSample(Side side, FigureSums sums) {
  static VersionSample of(
      ListedVersion version,
      FigureSums sums,
      long migrated,
      Map<String, Long> incidentTypes,
      Map<String, Long> endEvents) {
    String tag = version.tag().isEmpty() ? null : version.tag();
    return new VersionSample(
        new Side(
            version.version(),
            version.key(),
            tag,
            sums.figures(),
            migrated,
            incidentTypes,
            endEvents),
        sums);
  }

  long instances() {
    return side.instances();
  }

  long running() {
    return side.figures().active();
  }
}
