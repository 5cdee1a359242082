package io.skep.domain.cluster.layout;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/// A failure domain with its brokers.
///
/// @param replicas how many replicas of each partition it holds, 0 up to its number of brokers
/// @param priority 0 or more; the zones with the highest one should lead
/// @param members by rising node ID
public record Zone(String name, int replicas, int priority, List<Member> members) {
  /// The pattern of a name.
  public static final String NAME = "[A-Za-z0-9][A-Za-z0-9._-]{0,62}";

  /// A broker of a zone.
  ///
  /// @param index of its [BrokerId], or [#UNNAMED]
  public record Member(int nodeId, int index) {
    /// The index of a broker that is still known by its node ID.
    public static final int UNNAMED = -1;

    /// The member that a broker with this configuration is.
    static Member of(BrokerId id) {
      return new Member(id.nodeId(), id.index());
    }
  }

  /// A zone whose brokers are configured with its name and the indexes from 0.
  public static Zone configured(String name, int brokers, int replicas, int priority) {
    var members = IntStream.range(0, brokers).mapToObj(i -> Member.of(new BrokerId(name, i)));
    return new Zone(name, replicas, priority, members.toList());
  }

  /// Returns the node IDs of its brokers, ascending.
  public List<Integer> nodeIds() {
    return members.stream().map(Member::nodeId).toList();
  }

  boolean hasIndex(int index) {
    return members.stream().anyMatch(member -> member.index == index);
  }

  Zone withReplicas(int count) {
    return new Zone(name, count, priority, members);
  }

  Zone withMembers(List<Member> others) {
    var sorted = others.stream().sorted(Comparator.comparingInt(Member::nodeId)).toList();
    return new Zone(name, replicas, priority, sorted);
  }
}
