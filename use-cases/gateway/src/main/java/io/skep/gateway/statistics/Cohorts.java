package io.skep.gateway.statistics;

import io.skep.gateway.statistics.Share.Pair;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What became of the instances of two versions, by the time at which they started.
///
/// @param incidents the instances with any incident
/// @param incidentsAt by the ID of an element that both versions have: those with an incident
///   there, among those that reached it or completed
/// @param otherIncidents those with an incident anywhere else, among all instances
/// @param endEvents by ID; only those whose shares differ most
/// @param slower for the baseline's median and 90th percentile: the instances that took longer. The
///   candidate's limit is higher by the tolerance
/// @param faster the same for the candidate's median, with the tolerance for the baseline
record Cohorts(
    Strata strata,
    Pair incidents,
    Map<String, Pair> incidentsAt,
    Pair otherIncidents,
    Pair canceled,
    Map<String, Pair> endEvents,
    List<Pair> slower,
    @Nullable Pair faster) {

  /// For versions that have too few instances to compare.
  static Cohorts none() {
    var empty = new Share(BinCounts.NONE, BinCounts.NONE);
    var none = new Pair(empty, empty);
    Strata strata = Strata.byStart(new StartBins(0, 0), List.of());
    return new Cohorts(strata, none, Map.of(), none, none, Map.of(), List.of(), null);
  }
}
