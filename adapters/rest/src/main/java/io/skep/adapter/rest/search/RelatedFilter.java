package io.skep.adapter.rest.search;

import io.skep.domain.view.BatchOperationItemFields;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.value.IncidentState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads filter properties about related items, such as an instance that has an element in some
/// state. Those with the same relation are asked of one and the same other item.
///
/// @param name in the filter
/// @param relation to the other item
/// @param theirs the other item's field that is compared
record RelatedFilter(String name, Relation relation, Field theirs) {

  /// @param entity of the other item
  /// @param theirs its key that has the value of `ours`
  /// @param base what else holds of it
  record Relation(Entity entity, Field theirs, Field ours, Condition base) {

    /// Between a process instance and its items of an entity.
    @SuppressWarnings("NullAway") // Called only for entities that belong to an instance.
    static Relation ofInstance(Entity entity, Condition base) {
      return new Relation(
          entity, entity.processInstanceField(), ProcessInstanceFields.PROCESS_INSTANCE_KEY, base);
    }

    /// There is such an item of which these hold.
    Condition.Related with(List<Condition> conditions) {
      var all = new ArrayList<>(conditions);
      if (!base.equals(Condition.ALWAYS)) all.add(base);
      return new Condition.Related(entity, theirs, ours, new Condition.All(List.copyOf(all)));
    }
  }

  private static final Relation ELEMENT =
      Relation.ofInstance(Entity.ELEMENT_INSTANCE, Condition.ALWAYS);

  private static final Relation INCIDENT =
      Relation.ofInstance(Entity.INCIDENT, IncidentFields.STATE.equalTo(IncidentState.ACTIVE));

  private static final Relation VARIABLE = Relation.ofInstance(Entity.VARIABLE, Condition.ALWAYS);
  private static final Relation BATCH_ITEM =
      Relation.ofInstance(Entity.BATCH_OPERATION_ITEM, Condition.ALWAYS);

  static final List<RelatedFilter> OF_PROCESS_INSTANCES =
      List.of(
          new RelatedFilter("elementId", ELEMENT, ElementInstanceFields.ELEMENT_ID),
          new RelatedFilter("elementInstanceState", ELEMENT, ElementInstanceFields.STATE),
          new RelatedFilter(
              "hasElementInstanceIncident", ELEMENT, ElementInstanceFields.HAS_INCIDENT),
          new RelatedFilter("variableValue", VARIABLE, VariableFields.VALUE),
          new RelatedFilter("errorMessage", INCIDENT, IncidentFields.ERROR_MESSAGE),
          new RelatedFilter("incidentErrorPattern", INCIDENT, IncidentFields.ERROR_PATTERN),
          new RelatedFilter("incidentElementId", INCIDENT, IncidentFields.ELEMENT_ID),
          new RelatedFilter("incidentErrorHashCode", INCIDENT, IncidentFields.ERROR_HASH_CODE),
          new RelatedFilter(
              "batchOperationKey", BATCH_ITEM, BatchOperationItemFields.BATCH_OPERATION_KEY),
          // Its name until 8.8.
          new RelatedFilter(
              "batchOperationId", BATCH_ITEM, BatchOperationItemFields.BATCH_OPERATION_KEY));

  /// Holds of another item that has a value in the compared field.
  Condition isPresent() {
    return Condition.compare(theirs, Operator.EXISTS, true);
  }

  /// The property of this name, or `null` if there is none.
  static @Nullable RelatedFilter find(Entity entity, String name) {
    if (entity != Entity.PROCESS_INSTANCE) return null;
    for (RelatedFilter each : OF_PROCESS_INSTANCES) if (each.name.equals(name)) return each;
    return null;
  }
}
