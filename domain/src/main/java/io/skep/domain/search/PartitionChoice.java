package io.skep.domain.search;

import io.skep.domain.cluster.Routing;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/// Which partitions can have what a query asks for.
public final class PartitionChoice {

  /// What belongs to a process instance is where the instance is, those that it calls included.
  private static final Set<String> KEYS_OF_INSTANCES =
      Set.of(
          "processInstanceKey",
          "parentProcessInstanceKey",
          "rootProcessInstanceKey",
          "elementInstanceKey",
          "elementInstanceScopeKey",
          "scopeKey",
          "variableKey",
          "jobKey",
          "userTaskKey",
          "incidentKey");

  private PartitionChoice() {}

  /// The partitions to ask; none if a key is of no partition.
  public static List<Integer> of(Query query, int partitionCount) {
    if (query.entity().isEverywhere()) return List.of(Routing.DEPLOYMENT_PARTITION);
    Condition condition =
        switch (query) {
          case Search search -> search.condition();
          case Tally tally -> tally.condition();
        };
    int only = partitionOf(condition);
    if (only == 0) return IntStream.rangeClosed(1, partitionCount).boxed().toList();
    return new Routing(partitionCount).exists(only) ? List.of(only) : List.of();
  }

  /// The partition on which all must be that fulfils the condition, 0 if there are several.
  private static int partitionOf(Condition condition) {
    return switch (condition) {
      case Condition.All(List<Condition> all) -> {
        for (Condition each : all) {
          int only = partitionOf(each);
          if (only != 0) yield only;
        }
        yield 0;
      }
      case Condition.Compare(Field field, Operator operator, List<Object> values)
          when operator == Operator.EQUAL && KEYS_OF_INSTANCES.contains(field.name()) -> {
        int partition = Routing.ofKey((long) values.getFirst());
        // Small numbers are keys of none, and so are negative ones.
        yield partition == 0 ? -1 : partition;
      }
      default -> 0;
    };
  }
}
