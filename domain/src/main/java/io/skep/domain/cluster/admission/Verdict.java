package io.skep.domain.cluster.admission;

import io.skep.domain.cluster.layout.ClusterLayout;
import java.util.SortedSet;

/// The decision whether a broker with a new data directory founds a cluster, joins one or waits.
public sealed interface Verdict {

  /// It takes part in the cluster as that is configured, which may found it.
  record TakePart() implements Verdict {}

  /// The cluster runs with another layout than the configured one, and has this broker in it.
  record Join(ClusterLayout layout) implements Verdict {}

  /// The cluster runs without this broker, which gets partitions once it is added.
  record StandBy(ClusterLayout layout) implements Verdict {}

  /// It must not take part: it has voted before, with a directory that is lost.
  ///
  /// @param witnesses the brokers that have seen it with that one
  record Refuse(SortedSet<Integer> witnesses) implements Verdict {}

  /// It must not take part: the brokers that it hears have different histories.
  record Divided() implements Verdict {}

  /// Too few brokers have spoken to rule out that its directory was lost.
  ///
  /// @param needed how many others have to
  record AwaitWitnesses(int needed) implements Verdict {}

  /// Nobody has spoken who would know whether the cluster runs.
  record AwaitCluster() implements Verdict {}

  /// It could found the cluster, but waits some seconds for word of one that runs.
  record AwaitFounding() implements Verdict {}
}
