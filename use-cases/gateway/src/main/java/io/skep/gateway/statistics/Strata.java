package io.skep.gateway.statistics;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/// Compares two shares only among instances that started at about the same time. Such instances met
/// the same outages, are equally old, and had the same chance to get the candidate.
final class Strata {
  /// Smaller strata lose information, because they often have only one version. Larger ones can
  /// show a false difference if they contain a change of the share that is not known.
  private static final int MIN_INSTANCES = 8;

  private final int size;

  /// The bins in which a new share or condition begins.
  private final BitSet changes = new BitSet();

  /// The bins that have instances from before and after a change.
  private final BitSet ignored = new BitSet();

  private final boolean isOneStratum;

  private Strata(int size, boolean isOneStratum) {
    this.size = size;
    this.isOneStratum = isOneStratum;
  }

  /// @param changedAtMs when the share or condition is known to have changed, epoch milliseconds
  static Strata byStart(StartBins bins, List<Long> changedAtMs) {
    var strata = new Strata(bins.size(), false);
    for (long atMs : changedAtMs) {
      if (atMs <= bins.firstMs() || atMs > bins.lastMs()) continue;
      int bin = bins.indexOf(atMs);
      strata.changes.set(bin);
      if (bins.indexOf(atMs - 1) == bin) strata.ignored.set(bin);
    }
    return strata;
  }

  /// Compares all instances with each other, for versions that ran one after the other.
  static Strata pooled(StartBins bins) {
    return new Strata(bins.size(), true);
  }

  boolean isPooled() {
    return isOneStratum;
  }

  /// The counts of one version in one stratum.
  private static final class Sums {
    long instances;
    long hits;
    long undecided;

    void add(Share share, int bin) {
      // The counts come from separate searches, between which instances move on.
      instances += Math.max(share.instances().at(bin), share.hits().at(bin));
      hits += share.hits().at(bin);
      undecided += share.undecided().at(bin);
    }
  }

  private record Stratum(Sums first, Sums second) {
    Stratum() {
      this(new Sums(), new Sums());
    }
  }

  /// The probability that chance alone puts `higher` so far above `lower`, even if all undecided
  /// instances of `lower` become hits. Strata in which most of those are undecided are left out.
  double chanceOfExcess(Share higher, Share lower) {
    var test = new MantelHaenszel();
    for (Stratum stratum : of(higher, lower)) {
      Sums high = stratum.first();
      Sums low = stratum.second();
      if (2 * low.undecided > low.instances) continue;
      long mostHits = Math.min(low.instances, low.hits + low.undecided);
      test.add(high.hits, high.instances, mostHits, low.instances);
    }
    return test.chance();
  }

  /// How many instances of `own` share a stratum with some of `other`.
  long comparable(Share own, Share other) {
    return of(own, other).stream().mapToLong(stratum -> stratum.first().instances).sum();
  }

  /// The strata that have instances of both versions.
  private List<Stratum> of(Share first, Share second) {
    var strata = new ArrayList<Stratum>();
    for (int bin = 0; bin < size; bin++) {
      if (strata.isEmpty() || changes.get(bin) || isFull(strata.getLast()))
        strata.add(new Stratum());
      if (ignored.get(bin)) continue;
      strata.getLast().first().add(first, bin);
      strata.getLast().second().add(second, bin);
    }
    strata.removeIf(each -> each.first().instances == 0 || each.second().instances == 0);
    return strata;
  }

  private boolean isFull(Stratum stratum) {
    return !isOneStratum && stratum.first().instances + stratum.second().instances >= MIN_INSTANCES;
  }
}
