package io.skep.adapter.raft;

/// The internal API of this process: what members of the cluster say to each other.
///
/// On a broker it listens, for replication as well as for gossip. A gateway only calls others and
/// listens nowhere.
public interface InternalApi {

  /// Begins to listen and to take part in gossip. Must come before the first partition is opened.
  /// Does nothing if it has been started.
  ///
  /// @throws io.skep.port.out.LogException if the data directory is not this broker's
  /// @throws IllegalStateException if the port cannot be bound; the message names host, port and
  ///   configuration key
  void start();

  /// Fails if a running node is too old to share a cluster with this one. Changes no file. To be
  /// called before [#start].
  ///
  /// @throws IllegalStateException with both ways to upgrade
  default void refuseOlderPeers() {}

  /// Makes a broker with an empty data directory ask a gate before it takes part in a cluster. To
  /// be called before [#start].
  default void startThrough(StartGate gate) {}

  /// Has the opening of partitions fail if it waits for other brokers, so that a stop need not wait
  /// for it.
  default void abandonStart() {}

  /// Leaves the cluster and closes what is open. Partitions that are still open are closed as well.
  /// Does nothing if it is not running.
  void stop();

  /// The port that answers, 0 on a gateway and before the start.
  int port();
}
