package io.skep.domain.search;

import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.Topology;
import io.skep.domain.cluster.layout.ChangeStep;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.UserTaskFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Operator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Selects the partitions that can have results for a query.
public final class PartitionChoice {

  /// The key fields that identify a partition: an instance's data and called instances are all on
  /// its partition. Matched by name, since other entities have these fields too.
  private static final Set<String> KEYS_OF_INSTANCES =
      Set.of(
          ProcessInstanceFields.PROCESS_INSTANCE_KEY.name(),
          ProcessInstanceFields.PARENT_PROCESS_INSTANCE_KEY.name(),
          ProcessInstanceFields.ROOT_PROCESS_INSTANCE_KEY.name(),
          ElementInstanceFields.ELEMENT_INSTANCE_KEY.name(),
          ElementInstanceFields.ELEMENT_INSTANCE_SCOPE_KEY.name(),
          VariableFields.SCOPE_KEY.name(),
          VariableFields.VARIABLE_KEY.name(),
          JobFields.JOB_KEY.name(),
          UserTaskFields.USER_TASK_KEY.name(),
          IncidentFields.INCIDENT_KEY.name());

  private PartitionChoice() {}

  /// The partitions to ask; none if a key is of no partition.
  ///
  /// @param query for items that only one partition has
  public static List<Integer> of(Query query, Topology topology) {
    Condition condition =
        switch (query) {
          case Search search -> search.condition();
          case Tally tally -> tally.condition();
        };
    Long key = keyOf(condition, topology);
    int count = topology.partitionCount();
    if (key == null) return IntStream.rangeClosed(1, count).boxed().toList();
    int only = topology.historyOf(key);
    if (!new Routing(count).exists(only)) return List.of();
    boolean isMoving =
        topology.layout() != null
            && topology.layout().isAt(ChangeStep.Operation.PARTITION_RETIRE, only);
    return isMoving ? List.of(Routing.DEPLOYMENT_PARTITION, only) : List.of(only);
  }

  /// Returns a key on whose partition all matching items must be, or `null` if there is none.
  private static @Nullable Long keyOf(Condition condition, Topology topology) {
    return switch (condition) {
      case Condition.All(List<Condition> all) -> {
        for (Condition each : all) {
          Long key = keyOf(each, topology);
          if (key != null) yield key;
        }
        yield null;
      }
      case Condition.Compare(Field field, Operator operator, List<Object> values)
          when operator == Operator.EQUAL && KEYS_OF_INSTANCES.contains(field.name()) ->
          (Long) values.getFirst();
      case Condition.Compare(Field field, Operator operator, List<Object> values)
          when operator == Operator.IN && KEYS_OF_INSTANCES.contains(field.name()) ->
          values.stream().mapToInt(key -> topology.historyOf((Long) key)).distinct().count() == 1
              ? (Long) values.getFirst()
              : null;
      default -> null;
    };
  }
}
