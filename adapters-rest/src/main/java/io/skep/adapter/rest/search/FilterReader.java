package io.skep.adapter.rest.search;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.rest.http.Problem;
import io.skep.adapter.rest.search.RelatedFilter.Relation;
import io.skep.domain.search.Condition;
import io.skep.domain.search.Entity;
import io.skep.domain.search.Field;
import io.skep.domain.search.Use;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Takes the filter of a search: all given properties must hold.
final class FilterReader {
  /// Those whose values are JSON as text.
  private static final Set<Entity> VARIABLES = EnumSet.of(Entity.VARIABLE, Entity.CLUSTER_VARIABLE);

  private final Entity entity;

  FilterReader(Entity entity) {
    this.entity = entity;
  }

  /// @param at the filter's own property, for errors
  /// @throws Problem if it is no filter of this entity
  Condition read(JsonNode filter, String at) {
    return read(filter, at, true);
  }

  private Condition read(JsonNode filter, String at, boolean isOutermost) {
    if (filter.isNull() || filter.isMissingNode()) return Condition.ALWAYS;
    if (!filter.isObject()) throw Unreadable.property(at, "an object", filter);
    if (filter.has("batchOperationId") && filter.has("batchOperationKey")) {
      throw Problem.invalid(
          "Expected one of %s.batchOperationKey and batchOperationId, which is its old name, but there are both"
              .formatted(at));
    }
    List<Condition> conditions = new ArrayList<>();
    Map<Relation, List<Condition>> related = new LinkedHashMap<>();
    for (var each : filter.properties()) {
      String name = each.getKey();
      String here = at + "." + name;
      RelatedFilter other = RelatedFilter.find(entity, name);
      if (other != null) {
        Condition said = new ComparisonReader(other.theirs(), false).read(each.getValue(), here);
        if (!said.equals(Condition.ALWAYS))
          related.computeIfAbsent(other.relation(), _ -> new ArrayList<>()).add(said);
      } else if (isOutermost && name.equals("$or") && entity == Entity.PROCESS_INSTANCE) {
        conditions.add(anyOf(each.getValue(), here));
      } else {
        conditions.add(property(name, each.getValue(), here));
      }
    }
    related.forEach((relation, said) -> conditions.add(relation.to(entity, said)));
    conditions.removeIf(Condition.ALWAYS::equals);
    return conditions.isEmpty() ? Condition.ALWAYS : new Condition.All(conditions);
  }

  private Condition anyOf(JsonNode filters, String at) {
    if (ComparisonReader.isNothing(filters)) return Condition.ALWAYS;
    if (!filters.isArray()) throw Unreadable.property(at, "an array of filters", filters);
    List<Condition> any = new ArrayList<>();
    for (JsonNode filter : filters) any.add(read(filter, at, false));
    return new Condition.Any(any);
  }

  private Condition property(String name, JsonNode said, String at) {
    switch (name) {
      case "variables" -> {
        if (entity == Entity.PROCESS_INSTANCE)
          return variables(said, at, "processInstanceKey", "processInstanceKey");
      }
      case "processInstanceVariables" -> {
        if (entity == Entity.USER_TASK)
          return variables(said, at, "scopeKey", "processInstanceKey");
      }
      case "localVariables" -> {
        if (entity == Entity.USER_TASK)
          return variables(said, at, "scopeKey", "elementInstanceKey");
      }
      case "hasRetriesLeft" -> {
        if (entity == Entity.PROCESS_INSTANCE) return hasRetriesLeft(said, at);
      }
      default -> {
        // A field, if there is one.
      }
    }
    for (Field field : entity.fields()) {
      if (field.askedAs().equals(name) && field.is(Use.FILTER)) {
        boolean isVariable = VARIABLES.contains(entity) && name.equals("value");
        return new ComparisonReader(field, isVariable).read(said, at);
      }
    }
    throw Unreadable.because(at, "there is no such property among the filters of " + entity.path());
  }

  /// Whether a job has failed and will be tried again.
  private Condition hasRetriesLeft(JsonNode said, String at) {
    if (said.isNull()) return Condition.ALWAYS;
    var failed =
        new Relation(
                Entity.JOB,
                "processInstanceKey",
                "processInstanceKey",
                Condition.equal(Entity.JOB, "hasFailedWithRetriesLeft", true))
            .to(entity, List.of());
    return ValueReader.flag(said, at) ? failed : new Condition.Unrelated(failed);
  }

  /// Each of these has to be there: a name, and perhaps what its value is compared with.
  private Condition variables(JsonNode said, String at, String theirs, String ours) {
    if (said.isNull()) return Condition.ALWAYS;
    if (!said.isArray())
      throw Unreadable.property(at, "an array of {\"name\":..,\"value\":..}", said);
    var relation = new Relation(Entity.VARIABLE, theirs, ours, Condition.ALWAYS);
    List<Condition> all = new ArrayList<>();
    for (int i = 0; i < said.size(); i++)
      all.add(relation.to(entity, variable(said.get(i), "%s[%d]".formatted(at, i))));
    return new Condition.All(all);
  }

  private static List<Condition> variable(JsonNode said, String at) {
    if (!said.isObject() || !said.path("name").isTextual())
      throw Unreadable.property(at, "an object with a name", said);
    List<Condition> conditions = new ArrayList<>();
    for (var each : said.properties()) {
      String here = at + "." + each.getKey();
      switch (each.getKey()) {
        case "name" ->
            conditions.add(Condition.equal(Entity.VARIABLE, "name", each.getValue().textValue()));
        case "value" ->
            conditions.add(
                new ComparisonReader(Entity.VARIABLE.field("value"), true)
                    .read(each.getValue(), here));
        default -> throw Unreadable.property(here, "a name and a value", each.getValue());
      }
    }
    return conditions;
  }
}
