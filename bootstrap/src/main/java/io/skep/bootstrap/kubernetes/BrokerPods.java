package io.skep.bootstrap.kubernetes;

import java.io.IOException;
import java.util.List;

/// The pods of a release's brokers. An [IOException] may be temporary; a refusal is a
/// [io.skep.api.ClientException].
interface BrokerPods {
  /// From the worst to the best.
  enum State {
    /// Missing or terminating, so its StatefulSet is about to replace it.
    GONE,
    NOT_READY,
    /// Ready, but `/health` fails.
    UNHEALTHY,
    HEALTHY
  }

  /// The pod of one broker.
  ///
  /// @param uid distinguishes it from its replacement; empty if it is gone
  /// @param isOutdated whether it has an earlier template than its StatefulSet; false if it is gone
  record Pod(String name, String uid, State state, boolean isOutdated) {}

  /// One pod for each replica of each StatefulSet, in order.
  List<Pod> read() throws IOException, InterruptedException;

  /// Does nothing if the pod has been replaced meanwhile.
  void delete(Pod pod) throws IOException, InterruptedException;
}
