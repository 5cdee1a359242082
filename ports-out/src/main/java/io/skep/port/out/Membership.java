package io.skep.port.out;

import io.skep.domain.cluster.PartitionState;
import io.skep.domain.cluster.Topology;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.reach.Reachability;
import io.skep.domain.engine.Engine;
import io.skep.domain.requirement.RequirementStatus;
import java.util.function.Consumer;

/// Who is in the cluster and who leads what.
public interface Membership {

  Topology topology();

  /// Has each later change of the topology told. Called on any thread; must not block.
  void onChange(Consumer<Topology> listener);

  /// Tells the others what this broker is to a partition now.
  void publish(PartitionState state);

  /// Tells the others of a layout that partition 1 has committed, unless a newer one is known.
  default void publish(ClusterLayout layout) {}

  /// Tells the others that this broker holds a partition no more.
  default void withdraw(int partitionId) {}

  /// The newest behaviour of the engine that all brokers know: while they are being upgraded, that
  /// of the oldest one. What a broker said last counts also while it is away.
  ///
  /// @param ofSilent what to take for brokers that have said nothing since this one started; a
  ///   gateway leaves them out
  default int commonLogicVersion(int ofSilent) {
    return Engine.LOGIC_VERSION;
  }

  /// Whether this node has the guards that the cluster requires, and which nodes lack some. A
  /// gateway that is not accepted has an empty [#topology]. Does not block.
  default RequirementStatus guards() {
    return RequirementStatus.OK;
  }

  /// Which links between members are broken, as of at most a second ago. Does not block.
  default Reachability reachability() {
    return Reachability.INTACT;
  }

  /// The pauses of connectors' providers that the members share.
  default ProviderPauses providerPauses() {
    return ProviderPauses.NONE;
  }

  /// A random number that identifies this process until it ends.
  default long runId() {
    return 1;
  }

  /// Whether a [#runId] is that of this process, or of a broker that it has met in its cluster.
  default boolean hasMet(long runId) {
    return runId == runId();
  }

  /// The partition's leader told or was told of: fresher than what gossip has said so far.
  ///
  /// @param leader a node id
  void correct(int partitionId, int leader);
}
