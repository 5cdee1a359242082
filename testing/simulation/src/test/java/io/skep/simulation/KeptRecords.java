package io.skep.simulation;

import java.util.BitSet;
import java.util.SplittableRandom;

/// What a broker has on disk of a partition's record stream, as positions: [History] has what is at
/// each. Survives the process, but for any part of the end that was not synced.
final class KeptRecords {
  /// Those that exporters are given.
  final BitSet held = new BitSet();

  /// Those that a snapshot has jumped over, and that other replicas have.
  final BitSet missing = new BitSet();

  /// The last position that was seen.
  int last;

  /// Up to where the exporter had all, as of the last sync.
  int acknowledged;

  private int synced;

  void sync(int acknowledged) {
    this.acknowledged = acknowledged;
    synced = last;
  }

  /// The process or the machine dies.
  void crash(SplittableRandom random) {
    int written = synced + random.nextInt(last - synced + 1);
    held.clear(written + 1, last + 1);
    last = written;
    synced = written;
  }
}
