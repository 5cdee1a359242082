package io.skep.adapter.raft.ratis;

import java.util.SortedSet;

/// What replicas need to know about the data of the other brokers. Safe for use by any thread.
public interface Peers {

  /// Whether that broker is known to have the same history as this one.
  boolean isTrusted(int nodeId);

  /// Whether this broker may stand for election. After its start, it first listens for a broker
  /// that knows of a forced recovery.
  boolean mayStand();

  /// A trusted broker has sent entries or asked for a vote, so it has listened already.
  void noteReplication();

  /// The node ids of the running brokers that have another history.
  SortedSet<Integer> foreign();

  /// The node ids of the running brokers that have not caught up since they lost their data.
  SortedSet<Integer> withoutData();

  /// The highest term that a broker of the same history reports for a partition, 0 if none does.
  long newestTerm(int partitionId);

  /// Whether a running broker of the same history reports that it leads a partition in the newest
  /// term.
  boolean hasLeader(int partitionId);
}
