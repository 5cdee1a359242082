package io.skep.adapter.rest.search;

import io.skep.domain.search.Condition;
import io.skep.domain.search.Entity;
import io.skep.domain.search.Field;
import java.util.ArrayList;
import java.util.List;

/// Properties of a filter that ask for something else that belongs to the item: an instance with an
/// element in some state. Those with the same relation are asked of one and the same other item.
///
/// @param name in the filter
/// @param relation to the other item
/// @param theirs the other item's field that is compared
record RelatedFilter(String name, Relation relation, Field theirs) {

  /// @param entity of the other item
  /// @param theirs its key that has the value of `ours`
  /// @param base what else holds of it
  record Relation(Entity entity, String theirs, String ours, Condition base) {

    Condition.Related to(Entity entity, List<Condition> conditions) {
      var all = new ArrayList<>(conditions);
      if (!base.equals(Condition.ALWAYS)) all.add(base);
      return new Condition.Related(
          this.entity,
          this.entity.field(theirs),
          entity.field(ours),
          new Condition.All(List.copyOf(all)));
    }
  }

  private static final Relation ELEMENT =
      new Relation(
          Entity.ELEMENT_INSTANCE, "processInstanceKey", "processInstanceKey", Condition.ALWAYS);

  private static final Relation INCIDENT =
      new Relation(
          Entity.INCIDENT,
          "processInstanceKey",
          "processInstanceKey",
          Condition.equal(Entity.INCIDENT, "state", "ACTIVE"));

  private static final Relation BATCH_ITEM =
      new Relation(
          Entity.BATCH_OPERATION_ITEM,
          "processInstanceKey",
          "processInstanceKey",
          Condition.ALWAYS);

  private static final List<RelatedFilter> OF_PROCESS_INSTANCES =
      List.of(
          filter("elementId", ELEMENT, "elementId"),
          filter("elementInstanceState", ELEMENT, "state"),
          filter("hasElementInstanceIncident", ELEMENT, "hasIncident"),
          filter("errorMessage", INCIDENT, "errorMessage"),
          filter("incidentErrorHashCode", INCIDENT, "errorHashCode"),
          filter("batchOperationKey", BATCH_ITEM, "batchOperationKey"),
          // Its name until 8.8.
          filter("batchOperationId", BATCH_ITEM, "batchOperationKey"));

  private static RelatedFilter filter(String name, Relation relation, String theirs) {
    return new RelatedFilter(name, relation, relation.entity.field(theirs));
  }

  /// The property of this name, or `null` if there is none.
  static RelatedFilter find(Entity entity, String name) {
    if (entity != Entity.PROCESS_INSTANCE) return null;
    for (RelatedFilter each : OF_PROCESS_INSTANCES) if (each.name.equals(name)) return each;
    return null;
  }
}
