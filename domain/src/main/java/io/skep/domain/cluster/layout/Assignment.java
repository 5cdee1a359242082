package io.skep.domain.cluster.layout;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Assigns one role, such as replica or leader, in each partition to brokers. Brokers and
/// partitions are indexes from 0.
final class Assignment {
  private final BitSet[] byPartition;
  private final BitSet[] byBroker;
  private final int[] loads;
  private final int[] additions;
  private final @Nullable Assignment baseline;

  /// Decides whether a broker may take over the role of another broker in a partition.
  @FunctionalInterface
  interface Rule {
    boolean allows(int partition, int from, int to);
  }

  Assignment(int brokerCount, int partitionCount) {
    this(brokerCount, partitionCount, null);
  }

  /// An empty assignment of the same size, which counts its [#additions] to another.
  ///
  /// @param baseline must have a partition's brokers before this one gets any
  Assignment(Assignment baseline) {
    this(baseline.loads.length, baseline.byPartition.length, baseline);
  }

  private Assignment(int brokerCount, int partitionCount, @Nullable Assignment baseline) {
    this.baseline = baseline;
    additions = new int[partitionCount];
    byPartition = Stream.generate(BitSet::new).limit(partitionCount).toArray(BitSet[]::new);
    byBroker = Stream.generate(BitSet::new).limit(brokerCount).toArray(BitSet[]::new);
    loads = new int[brokerCount];
  }

  boolean has(int partition, int broker) {
    return byPartition[partition].get(broker);
  }

  /// The number of partitions in which the broker has the role.
  int load(int broker) {
    return loads[broker];
  }

  IntStream brokersOf(int partition) {
    return byPartition[partition].stream();
  }

  /// The first partition from this one on in which the broker has the role, -1 if there is none.
  int nextOf(int broker, int partition) {
    return byBroker[broker].nextSetBit(partition);
  }

  /// How many brokers have the role in a partition here, but not in the baseline.
  int additions(int partition) {
    return additions[partition];
  }

  private int additionOf(int partition, int broker) {
    return baseline != null && baseline.has(partition, broker) ? 0 : 1;
  }

  void add(int partition, int broker) {
    byPartition[partition].set(broker);
    byBroker[broker].set(partition);
    loads[broker]++;
    additions[partition] += additionOf(partition, broker);
  }

  void move(int partition, int from, int to) {
    byPartition[partition].clear(from);
    byBroker[from].clear(partition);
    loads[from]--;
    additions[partition] -= additionOf(partition, from);
    add(partition, to);
  }

  /// Makes the loads as even as the rule allows. Neither raises the highest load nor lowers the
  /// lowest.
  void level(Rule rule) {
    level(rule, null);
  }

  /// The same, but only a broker that has a partition's role in `takers` may take this one over.
  void level(Rule rule, @Nullable Assignment takers) {
    boolean hasMoved = true;
    while (hasMoved) hasMoved = relieveOne(rule, takers);
  }

  private boolean relieveOne(Rule rule, @Nullable Assignment takers) {
    int lowest = Arrays.stream(loads).min().orElseThrow();
    // Shared by all searches: a broker that was of no use to a busier source is of none later.
    var unseen = new BitSet();
    unseen.set(0, loads.length);
    return IntStream.range(0, loads.length)
        .filter(broker -> loads[broker] >= lowest + 2)
        .boxed()
        .sorted(Comparator.comparingInt(broker -> -loads[broker]))
        .anyMatch(source -> unseen.get(source) && relieve(source, lowest, unseen, rule, takers));
  }

  /// Passes one role along the shortest chain of brokers to the least loaded broker in reach. The
  /// brokers in between keep their load.
  private boolean relieve(
      int source, int lowest, BitSet unseen, Rule rule, @Nullable Assignment takers) {
    int[] giver = new int[loads.length];
    int[] given = new int[loads.length];
    var queue = new ArrayDeque<Integer>();
    queue.add(source);
    unseen.clear(source);
    int target = source;
    while (!queue.isEmpty() && loads[target] > lowest) {
      int from = queue.remove();
      BitSet held = byBroker[from];
      for (int p = held.nextSetBit(0); p >= 0; p = held.nextSetBit(p + 1)) {
        BitSet others = takers == null ? unseen : takers.byPartition[p];
        for (int to = others.nextSetBit(0); to >= 0; to = others.nextSetBit(to + 1)) {
          if (!unseen.get(to) || has(p, to) || !rule.allows(p, from, to)) continue;
          unseen.clear(to);
          giver[to] = from;
          given[to] = p;
          queue.add(to);
          if (loads[to] < loads[target]) target = to;
        }
      }
    }
    if (loads[source] - loads[target] < 2) return false;
    for (int to = target; to != source; to = giver[to]) move(given[to], giver[to], to);
    return true;
  }
}
