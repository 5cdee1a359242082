package io.skep.gateway.statistics;

/// How many instances of a version have a property, such as an incident, by their start.
///
/// @param undecided those that may still get the property
record Share(BinCounts instances, BinCounts hits, BinCounts undecided) {
  /// The share so far, whatever the running instances do later.
  Share(BinCounts instances, BinCounts hits) {
    this(instances, hits, BinCounts.NONE);
  }

  /// The same share in both versions.
  record Pair(Share baseline, Share candidate) {}
}
