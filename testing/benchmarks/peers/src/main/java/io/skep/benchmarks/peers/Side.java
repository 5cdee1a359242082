package io.skep.benchmarks.peers;

import java.io.IOException;

/// One of two that are loaded in turns.
interface Side extends AutoCloseable {
  String LASTING = "lasting";

  /// Loads it for a while, as hard as it can take it, with 64 operations in flight.
  ///
  /// @param scenario as of `bin/skep bench`, one of those that it has
  /// @return operations that ended, per second; orders for `lasting`
  double perSecond(String scenario, int seconds) throws IOException;

  @Override
  void close() throws IOException;
}
