package io.skep.domain.cluster.admission;

import io.skep.domain.cluster.layout.ClusterLayout;
import java.util.SortedSet;

/// The decision whether a broker with a new data directory founds a cluster, joins one or waits.
public sealed interface Verdict {

  /// The broker takes part in the cluster as configured, which may found the cluster.
  record TakePart() implements Verdict {}

  /// The cluster is running with a layout that differs from the configured one, and includes the
  /// broker.
  record Join(ClusterLayout layout) implements Verdict {}

  /// The cluster runs without this broker, which gets partitions once it is added.
  record StandBy(ClusterLayout layout) implements Verdict {}

  /// The broker must not take part: it has voted before, with a directory that is lost.
  ///
  /// @param witnesses the brokers that have seen it with that directory
  record Refuse(SortedSet<Integer> witnesses) implements Verdict {}

  /// The broker must not take part: the other brokers have different histories.
  record Divided() implements Verdict {}

  /// Too few brokers have responded to rule out that this broker has lost a directory.
  ///
  /// @param needed how many other brokers must respond
  record AwaitWitnesses(int needed) implements Verdict {}

  /// No broker has responded that would know whether the cluster is running.
  record AwaitCluster() implements Verdict {}

  /// The broker could found the cluster, but waits a few seconds in case one is already running.
  record AwaitFounding() implements Verdict {}
}
