package io.skep.adapter.raft;

import io.skep.domain.cluster.admission.EmptyStart;

/// Has the last word on whether a broker takes part with an empty data directory.
@FunctionalInterface
public interface StartGate {
  /// Called about twice a second until it returns `true`. It must not block, because gossip waits
  /// for it. An exception ends the broker's start.
  boolean opens(EmptyStart start);
}
