package io.skep.gateway.statistics;

import io.skep.domain.view.field.Condition;
import io.skep.port.in.rollout.VersionComparisons.Side;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The instances that started in one version.
///
/// @param sums the source of the side's figures, with the histogram of the durations
/// @param condition matches these instances
/// @param starts from the first start to the last; `null` if there are too few instances to compare
/// @param incidentElements numbers of instances by the ID of an element at which they had an
///   incident, sorted
record VersionSample(
    Side side,
    FigureSums sums,
    Condition condition,
    @Nullable StartBins starts,
    Map<String, Long> incidentElements) {

  long instances() {
    return side.instances();
  }

  long running() {
    return side.figures().active();
  }
}
