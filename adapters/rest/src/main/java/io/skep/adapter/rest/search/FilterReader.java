package io.skep.adapter.rest.search;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import io.skep.adapter.rest.search.RelatedFilter.Relation;
import io.skep.domain.search.ConditionCheck;
import io.skep.domain.search.JsonMembers;
import io.skep.domain.view.Entity;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.TaskFields;
import io.skep.domain.view.UserTaskFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Use;
import io.skep.domain.view.value.UserTaskState;
import io.skep.http.Problem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Reads the filter of a search: all given properties must hold.
public final class FilterReader {
  /// Those whose values are JSON as text.
  private static final Set<Entity> VARIABLES = EnumSet.of(Entity.VARIABLE, Entity.CLUSTER_VARIABLE);

  /// In the path to a member of a variable.
  private static final int MOST_NAMES = 20;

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
    if (!filter.isObject()) throw SearchProblems.property(at, "an object", filter);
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
        boolean isVariable = other.theirs().equals(VariableFields.VALUE);
        Condition said = compare(other.theirs(), isVariable, each.getValue(), here);
        if (asksForAbsence(each.getValue()))
          conditions.add(without(other.relation(), other.isPresent(), said));
        else if (!said.equals(Condition.ALWAYS))
          related.computeIfAbsent(other.relation(), _ -> new ArrayList<>()).add(said);
      } else if (isOutermost && name.equals("$or")) {
        conditions.add(anyOf(each.getValue(), here));
      } else if (entity == Entity.TASK && name.equals("variables")) {
        conditions.add(variablesAroundTask(each.getValue(), here, worthALook(filter, at)));
      } else {
        conditions.add(property(name, each.getValue(), here));
      }
    }
    related.forEach((relation, said) -> conditions.add(relation.with(said)));
    conditions.removeIf(Condition.ALWAYS::equals);
    return conditions.isEmpty() ? Condition.ALWAYS : new Condition.All(conditions);
  }

  private static Condition compare(Field field, boolean isVariable, JsonNode said, String at) {
    return new ComparisonReader(field, isVariable).read(said, at);
  }

  private Condition anyOf(JsonNode filters, String at) {
    if (ComparisonReader.isNothing(filters)) return Condition.ALWAYS;
    if (!filters.isArray()) throw SearchProblems.property(at, "an array of filters", filters);
    List<Condition> any = new ArrayList<>();
    for (JsonNode filter : filters) any.add(read(filter, at, false));
    return new Condition.Any(any);
  }

  private Condition property(String name, JsonNode said, String at) {
    switch (name) {
      case "variables" -> {
        if (entity == Entity.PROCESS_INSTANCE)
          return variables(said, at, VariableFields.PROCESS_INSTANCE_KEY, entity.key());
      }
      case "processInstanceVariables" -> {
        if (entity == Entity.TASK)
          return variables(said, at, VariableFields.SCOPE_KEY, TaskFields.PROCESS_INSTANCE_KEY);
        if (entity == Entity.USER_TASK)
          return variables(said, at, VariableFields.SCOPE_KEY, UserTaskFields.PROCESS_INSTANCE_KEY);
      }
      case "localVariables" -> {
        if (entity == Entity.TASK)
          return variables(said, at, VariableFields.SCOPE_KEY, TaskFields.ELEMENT_INSTANCE_KEY);
        if (entity == Entity.USER_TASK)
          return variables(said, at, VariableFields.SCOPE_KEY, UserTaskFields.ELEMENT_INSTANCE_KEY);
      }
      case "kind" -> {
        if (entity == Entity.CLUSTER_VARIABLE) return ClusterVariableFilters.kind(said, at);
      }
      case "metadata" -> {
        if (entity == Entity.CLUSTER_VARIABLE) return ClusterVariableFilters.metadata(said, at);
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
        return compare(field, isVariable, said, at);
      }
    }
    throw SearchProblems.because(
        at, "there is no such property among the filters of " + entity.path());
  }

  /// Each has to hold of a variable of the task, of the scope that it is in, or of its instance.
  ///
  /// @param among holds of all variables that can matter
  private Condition variablesAroundTask(JsonNode said, String at, Condition among) {
    if (!said.isArray())
      return variables(said, at, VariableFields.SCOPE_KEY, TaskFields.PROCESS_INSTANCE_KEY);
    List<Condition> all = new ArrayList<>();
    for (int i = 0; i < said.size(); i++) {
      List<Condition> inScopes = new ArrayList<>();
      for (Field scope : TaskFields.scopes()) {
        var relation = new Relation(Entity.VARIABLE, VariableFields.SCOPE_KEY, scope, among);
        inScopes.add(variable(relation, said.get(i), "%s[%d]".formatted(at, i)));
      }
      boolean isAbsence = asksForAbsence(said.get(i).path("value"));
      all.add(isAbsence ? new Condition.All(inScopes) : new Condition.Any(inScopes));
    }
    return new Condition.All(all);
  }

  /// Open tasks are few, and an index leads to their variables: the others need not be read.
  private Condition worthALook(JsonNode filter, String at) {
    if (!filter.has("state")) return Condition.ALWAYS;
    Condition state = property("state", filter.get("state"), at + ".state");
    var values = new ArrayList<Object>(Collections.nCopies(entity.fields().size(), null));
    values.set(TaskFields.STATE.index(), UserTaskState.COMPLETED.name());
    if (new ConditionCheck(_ -> List.of()).holds(state, new Hit(0, values)))
      return Condition.ALWAYS;
    return new Condition.Related(
        entity, TaskFields.PROCESS_INSTANCE_KEY, VariableFields.PROCESS_INSTANCE_KEY, state);
  }

  /// Whether a job has failed and will be tried again.
  private Condition hasRetriesLeft(JsonNode said, String at) {
    if (said.isNull()) return Condition.ALWAYS;
    var failed =
        Relation.ofInstance(Entity.JOB, JobFields.HAS_FAILED_WITH_RETRIES_LEFT.equalTo(true))
            .with(List.of());
    return ValueReader.flag(said, at) ? failed : new Condition.Unrelated(failed);
  }

  /// Each of these has to hold: a name, and perhaps what its value is compared with.
  private Condition variables(JsonNode said, String at, Field theirs, Field ours) {
    if (said.isNull()) return Condition.ALWAYS;
    if (!said.isArray())
      throw SearchProblems.property(at, "an array of {\"name\":..,\"value\":..}", said);
    var relation = new Relation(Entity.VARIABLE, theirs, ours, Condition.ALWAYS);
    List<Condition> all = new ArrayList<>();
    for (int i = 0; i < said.size(); i++)
      all.add(variable(relation, said.get(i), "%s[%d]".formatted(at, i)));
    return new Condition.All(all);
  }

  private Condition variable(Relation relation, JsonNode said, String at) {
    String naming = said.has("path") && !said.has("name") ? "path" : "name";
    if (!said.isObject() || !said.path(naming).isTextual())
      throw SearchProblems.property(at, "an object with a name", said);
    for (var each : said.properties()) {
      if (!each.getKey().equals(naming) && !each.getKey().equals("value"))
        throw SearchProblems.property(
            at + "." + each.getKey(), "a name and a value", each.getValue());
    }
    String name = said.get(naming).textValue();
    Condition which = VariableFields.NAME.equalTo(name);
    JsonNode value = said.get("value");
    Condition compared =
        value == null
            ? Condition.ALWAYS
            : compare(VariableFields.VALUE, true, value, at + ".value");
    boolean isAbsence = value != null && asksForAbsence(value);
    if (naming.equals("name") || !name.contains(".")) {
      if (isAbsence) return without(relation, which, compared);
      return relation.with(value == null ? List.of(which) : List.of(which, compared));
    }
    // Names of variables may have dots, too.
    Condition member = member(said, isAbsence ? null : value, at);
    if (isAbsence) return without(relation, new Condition.Any(List.of(which, member)), compared);
    return relation.with(
        List.of(new Condition.Any(List.of(Condition.all(which, compared), member))));
  }

  /// Holds of a variable that has the member which a path names.
  ///
  /// @param value what the member is compared with, `null` if it only has to be there
  private static Condition member(JsonNode said, @Nullable JsonNode value, String at) {
    List<String> names = List.of(said.get("path").textValue().split("\\.", -1));
    if (names.size() > MOST_NAMES || !names.stream().allMatch(JsonMembers::isName)) {
      throw SearchProblems.property(
          at + ".path",
          "up to %d names with dots between them, without quotes and backslashes"
              .formatted(MOST_NAMES),
          said.get("path"));
    }
    var reader = new ComparisonReader(VariableFields.VALUE, true, names.subList(1, names.size()));
    Condition compared = value == null ? Condition.ALWAYS : reader.read(value, at + ".value");
    if (compared.equals(Condition.ALWAYS)) compared = reader.present();
    return Condition.all(VariableFields.NAME.equalTo(names.getFirst()), compared);
  }

  private static boolean asksForAbsence(JsonNode said) {
    return said.path("$exists").equals(BooleanNode.FALSE);
  }

  /// There is no related item of which `which` holds.
  ///
  /// @param compared has `$exists: false`. As with any field that has no value, negations hold
  ///   beside it and other operators do not.
  private static Condition without(Relation relation, Condition which, Condition compared) {
    var absent = new Hit(0, Collections.nCopies(relation.entity().fields().size(), null));
    return new ConditionCheck(_ -> List.of()).holds(compared, absent)
        ? new Condition.Unrelated(relation.with(List.of(which)))
        : new Condition.Any(List.of());
  }
}
