package io.skep.gateway.query;

import static io.skep.domain.access.MaskedVariables.MASK_JSON;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.access.MaskedVariables;
import io.skep.domain.engine.process.camunda7.Camunda7Rules;
import io.skep.domain.json.JsonObject;
import io.skep.domain.search.Hits;
import io.skep.domain.view.Entity;
import io.skep.domain.view.TaskEntryFields;
import io.skep.domain.view.TaskFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.VariableValueFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.TypedField;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Hides the values of personal variables from a caller. Hits contain a mask instead of the value,
/// and no filter or sort order reveals anything about it.
record Masking(MaskedVariables masked) {

  /// Rewrites a filter to skip masked variables wherever it, a sort order or a grouping uses
  /// values. Apply [ReadRule#restrict] first: otherwise it would narrow the search for masked names
  /// to readable variables, and all others would count as not masked.
  ///
  /// @param arranging the fields by which the results are sorted or grouped
  Condition blind(Condition filter, List<Field> arranging) {
    if (masked.isEmpty()) return filter;
    Condition condition = blind(filter);
    for (Field field : arranging) condition = blind(condition, field);
    return condition;
  }

  /// Whether the results can depend on a masked value, if they are not blinded.
  boolean isCompared(Condition filter, List<Field> arranging) {
    return (arranging.stream().anyMatch(Masking::isValue) && !namesOnlyShown(filter))
        || isCompared(filter, false);
  }

  /// @param isShown whether the enclosing conditions allow only variables that are not masked
  private boolean isCompared(Condition filter, boolean isShown) {
    return switch (filter) {
      case Condition.All(var all) -> {
        boolean areShown = isShown || namesOnlyShown(filter);
        yield all.stream().anyMatch(each -> isCompared(each, areShown));
      }
      case Condition.Any(var any) -> any.stream().anyMatch(each -> isCompared(each, isShown));
      case Condition.Related related -> isCompared(related.condition(), false);
      case Condition.Unrelated(var related) -> isCompared(related, false);
      case Condition.Compare compare -> !isShown && isValue(compare.field());
      case Condition.Member member -> isCompared(member.compare(), isShown);
    };
  }

  private boolean namesOnlyShown(Condition filter) {
    if (filter instanceof Condition.All(var all))
      return all.stream().anyMatch(this::namesOnlyShown);
    return filter instanceof Condition.Compare(Field field, Operator operator, List<Object> names)
        && field.equals(VariableFields.NAME)
        && (operator == Operator.EQUAL || operator == Operator.IN)
        && names.stream().noneMatch(name -> masked.has((String) name));
  }

  private Condition blind(Condition filter) {
    return switch (filter) {
      case Condition.All(var all) -> new Condition.All(all.stream().map(this::blind).toList());
      case Condition.Any(var any) -> new Condition.Any(any.stream().map(this::blind).toList());
      case Condition.Related related -> blindRelation(related);
      case Condition.Unrelated(var related) -> new Condition.Unrelated(blindRelation(related));
      case Condition.Compare compare -> blind(filter, compare.field());
      case Condition.Member member -> blind(filter, member.compare().field());
    };
  }

  private Condition blind(Condition comparison, Field field) {
    return isValue(field) ? Condition.all(comparison, isShown(field)) : comparison;
  }

  private Condition.Related blindRelation(Condition.Related related) {
    return new Condition.Related(
        related.entity(), related.theirs(), related.ours(), blind(related.condition()));
  }

  private static boolean isValue(Field field) {
    return List.<Field>of(
            VariableFields.VALUE,
            VariableFields.IS_TRUNCATED,
            VariableValueFields.VALUE,
            VariableValueFields.IS_TRUNCATED,
            TaskFields.SUMMARY,
            TaskFields.SUMMARY_ERROR)
        .contains(field);
  }

  /// Holds for the items of a value's entity whose variables are not masked.
  private Condition isShown(Field value) {
    if (Entity.TASK.has(value)) {
      Field key = TaskFields.USER_TASK_KEY;
      return new Condition.Unrelated(
          new Condition.Related(
              Entity.TASK, key, key, hasMaskedName(TaskFields.SUMMARY_VARIABLES)));
    }
    Field variableKey =
        Entity.VARIABLE.has(value) ? VariableFields.VARIABLE_KEY : VariableValueFields.VARIABLE_KEY;
    return new Condition.Unrelated(
        new Condition.Related(
            Entity.VARIABLE,
            VariableFields.VARIABLE_KEY,
            variableKey,
            hasMaskedName(VariableFields.NAME)));
  }

  private Condition hasMaskedName(Field name) {
    return new Condition.Any(
        masked.patterns().stream()
            .flatMap(pattern -> Stream.of(pattern, Camunda7Rules.LOCAL + pattern))
            .<Condition>map(pattern -> Condition.compare(name, Operator.LIKE, pattern))
            .toList());
  }

  /// Replaces the personal values in a page with masks.
  ///
  /// @param variables finds all variables that match a condition, regardless of permissions
  CompletionStage<Hits> mask(
      Entity entity, Hits page, Function<Condition, CompletionStage<List<Hit>>> variables) {
    return switch (entity) {
      case VARIABLE -> completedFuture(each(page, this::maskVariable));
      case VARIABLE_VALUE -> maskFormerValues(page, variables);
      case TASK ->
          completedFuture(
              each(each(page, maskObject(TaskFields.COMPLETION_VARIABLES)), this::maskSummary));
      case TASK_ENTRY -> completedFuture(each(page, maskObject(TaskEntryFields.VARIABLES)));
      case CAUSE -> completedFuture(each(page, hit -> CauseMasking.mask(hit, masked)));
      default -> completedFuture(page);
    };
  }

  /// The keys of the process instances for which [#mask] would hide a value in a page.
  CompletionStage<List<Long>> instancesWithMasked(
      Entity entity, Hits page, Function<Condition, CompletionStage<List<Hit>>> variables) {
    return mask(entity, page, variables)
        .thenApply(
            hidden -> {
              var keys = new ArrayList<Long>();
              for (int i = 0; i < page.hits().size(); i++) {
                Hit hit = page.hits().get(i);
                if (!hit.equals(hidden.hits().get(i))
                    && hit.value(requireNonNull(entity.processInstanceField())) instanceof Long key)
                  keys.add(key);
              }
              return keys;
            });
  }

  private Hit maskVariable(Hit variable) {
    return masked.has(requireNonNull(VariableFields.NAME.of(variable)))
        ? with(
            variable, Map.of(VariableFields.VALUE, MASK_JSON, VariableFields.IS_TRUNCATED, false))
        : variable;
  }

  /// Even whether the evaluation has failed can depend on a masked value.
  private Hit maskSummary(Hit task) {
    List<String> read = TaskFields.SUMMARY_VARIABLES.of(task);
    if (read == null || read.stream().noneMatch(masked::has)) return task;
    var changes = new HashMap<Field, @Nullable Object>();
    changes.put(TaskFields.SUMMARY, MaskedVariables.MASK);
    changes.put(TaskFields.SUMMARY_ERROR, null);
    return with(task, changes);
  }

  /// A former value does not have its variable's name. One whose variable is not found is masked.
  private CompletionStage<Hits> maskFormerValues(
      Hits page, Function<Condition, CompletionStage<List<Hit>>> variables) {
    if (page.hits().isEmpty()) return completedFuture(page);
    List<Long> keys =
        page.hits().stream().map(VariableValueFields.VARIABLE_KEY::of).distinct().toList();
    Map<Field, Object> mask =
        Map.of(VariableValueFields.VALUE, MASK_JSON, VariableValueFields.IS_TRUNCATED, false);
    return variables
        .apply(VariableFields.VARIABLE_KEY.in(keys))
        .thenApply(
            found -> {
              Set<Long> shown =
                  found.stream()
                      .filter(each -> !masked.has(requireNonNull(VariableFields.NAME.of(each))))
                      .map(VariableFields.VARIABLE_KEY::of)
                      .collect(Collectors.toSet());
              return each(
                  page,
                  value ->
                      shown.contains(VariableValueFields.VARIABLE_KEY.of(value))
                          ? value
                          : with(value, mask));
            });
  }

  private UnaryOperator<Hit> maskObject(TypedField<String> field) {
    return hit -> {
      String json = field.of(hit);
      if (json == null) return hit;
      JsonObject variables = JsonObject.ofCanonical(json.getBytes(UTF_8));
      return with(hit, Map.of(field, masked.mask(variables).toString()));
    };
  }

  static Hits each(Hits page, UnaryOperator<Hit> change) {
    return new Hits(
        page.hits().stream().map(change).toList(), page.total(), page.isTotalOpen(), page.isCut());
  }

  static Hit with(Hit hit, Map<Field, ?> changes) {
    var values = new ArrayList<>(hit.values());
    changes.forEach((field, value) -> values.set(field.index(), value));
    return new Hit(hit.id(), values);
  }
}
