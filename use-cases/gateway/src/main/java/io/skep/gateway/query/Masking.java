package io.skep.gateway.query;

import static io.skep.domain.access.MaskedVariables.MASK_JSON;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.access.MaskedVariables;
import io.skep.domain.engine.process.camunda7.Camunda7Rules;
import io.skep.domain.json.JsonObject;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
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
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Hides the values of personal variables from a caller. Hits contain a mask instead of the value,
/// and no filter or sort order reveals anything about it. The same holds for their mapped copies.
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

  /// The searches that find something if the results can depend on a mapped copy or on a hidden
  /// message. [#isCompared] cannot know that from the names in a filter.
  List<Search> indirectlyCompared(Condition filter, List<Field> arranging) {
    if (masked.isEmpty()) return List.of();
    List<Condition.Compare> comparisons = comparisonsIn(filter).toList();
    List<Field> used =
        Stream.concat(arranging.stream(), comparisons.stream().map(Condition.Compare::field))
            .toList();
    var searches = new ArrayList<Search>();
    if (used.stream().anyMatch(MessageMasking::covers))
      searches.add(any(Entity.INCIDENT, messages().isHidden()));
    if (used.stream().anyMatch(Masking::isValue)) {
      List<Condition> names =
          comparisons.stream()
              .filter(each -> each.field().equals(VariableFields.NAME))
              .map(Condition.class::cast)
              .toList();
      searches.add(any(Entity.VARIABLE, Condition.all(new Condition.Any(names), isCopy())));
    }
    return Collections.unmodifiableList(searches);
  }

  private static Search any(Entity entity, Condition condition) {
    return new Search(entity, condition, List.of(), Page.first(1), false);
  }

  private static Stream<Condition.Compare> comparisonsIn(Condition filter) {
    return switch (filter) {
      case Condition.All(var all) -> all.stream().flatMap(Masking::comparisonsIn);
      case Condition.Any(var any) -> any.stream().flatMap(Masking::comparisonsIn);
      case Condition.Related related -> comparisonsIn(related.condition());
      case Condition.Unrelated(var related) -> comparisonsIn(related);
      case Condition.Compare compare -> Stream.of(compare);
      case Condition.Member member -> Stream.of(member.compare());
    };
  }

  /// Whether [#blind] leaves incidents out of a tally, which [MessageMasking#ofHidden] counts.
  boolean hidesMessagesIn(Tally tally) {
    return !masked.isEmpty() && tally.by().stream().anyMatch(MessageMasking::covers);
  }

  MessageMasking messages() {
    return new MessageMasking(masked);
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
      case Condition.Compare compare
          when !masked.isEmpty() && MessageMasking.covers(compare.field()) ->
          messages().blind(compare);
      case Condition.Compare compare -> blind(filter, compare.field());
      case Condition.Member member -> blind(filter, member.compare().field());
    };
  }

  private Condition blind(Condition comparison, Field field) {
    if (!masked.isEmpty() && MessageMasking.covers(field))
      return Condition.all(comparison, messages().isShown());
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
              Entity.TASK, key, key, hasMaskedName(TaskFields.SUMMARY_VARIABLES, masked)));
    }
    Field variableKey =
        Entity.VARIABLE.has(value) ? VariableFields.VARIABLE_KEY : VariableValueFields.VARIABLE_KEY;
    Condition isNamed = hasMaskedName(VariableFields.NAME, masked);
    Condition isHidden =
        !masked.isEmpty() ? new Condition.Any(List.of(isNamed, isCopy())) : isNamed;
    return new Condition.Unrelated(
        new Condition.Related(Entity.VARIABLE, VariableFields.VARIABLE_KEY, variableKey, isHidden));
  }

  private Condition isCopy() {
    return hasMaskedName(VariableFields.SOURCE_NAMES, masked);
  }

  static Condition hasMaskedName(Field name, MaskedVariables masked) {
    return new Condition.Any(
        masked.patterns().stream()
            .flatMap(pattern -> Stream.of(pattern, Camunda7Rules.LOCAL + pattern))
            .<Condition>map(pattern -> Condition.compare(name, Operator.LIKE, pattern))
            .toList());
  }

  /// Replaces the personal values in a page with masks.
  ///
  /// @param all a scope in which `queries` finds all variables, regardless of permissions and masks
  CompletionStage<Hits> mask(Entity entity, Hits page, Queries queries, TenantScope all) {
    return switch (entity) {
      case VARIABLE -> completedFuture(each(page, this::maskVariable));
      case VARIABLE_VALUE -> maskFormerValues(page, queries, all);
      case INCIDENT -> completedFuture(each(page, messages()::mask));
      case TASK ->
          maskObjects(entity, TaskFields.COMPLETION_VARIABLES, page, queries, all)
              .thenApply(tasks -> each(tasks, this::maskSummary));
      case TASK_ENTRY -> maskObjects(entity, TaskEntryFields.VARIABLES, page, queries, all);
      case CAUSE ->
          masksOf(entity, page.hits(), queries, all)
              .thenApply(masks -> each(page, hit -> CauseMasking.mask(hit, masks.apply(hit))));
      default -> completedFuture(page);
    };
  }

  /// The masks for what was sent to the instances of some hits. A form or a worker can send a
  /// mapped copy back, so the names of an instance's copies are masked too.
  private CompletionStage<Function<Hit, MaskedVariables>> masksOf(
      Entity entity, List<Hit> hits, Queries queries, TenantScope all) {
    Field instance = requireNonNull(entity.processInstanceField());
    List<Long> keys =
        hits.stream()
            .map(hit -> (Long) hit.value(instance))
            .filter(Objects::nonNull)
            .distinct()
            .toList();
    if (keys.isEmpty() || masked.isEmpty()) return completedFuture(_ -> masked);
    Condition copies = Condition.all(VariableFields.PROCESS_INSTANCE_KEY.in(keys), isCopy());
    List<Field> by = List.of(VariableFields.PROCESS_INSTANCE_KEY, VariableFields.NAME);
    return queries
        .count(all, new Tally(Entity.VARIABLE, copies, by, null))
        .thenApply(groups -> hit -> masked.with(namesOf(hit.value(instance), groups)));
  }

  private static List<String> namesOf(@Nullable Object instanceKey, List<Tally.Group> copies) {
    return copies.stream()
        .filter(group -> Objects.equals(group.values().getFirst(), instanceKey))
        .map(group -> (String) requireNonNull(group.values().getLast()))
        .toList();
  }

  /// The keys of the process instances for which [#mask] would hide a value in a page.
  CompletionStage<List<Long>> instancesWithMasked(
      Entity entity, Hits page, Queries queries, TenantScope all) {
    return mask(entity, page, queries, all)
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

  private boolean isMasked(Hit variable) {
    return masked.has(requireNonNull(VariableFields.NAME.of(variable)))
        || masked.hasAny(VariableFields.SOURCE_NAMES.of(variable));
  }

  private Hit maskVariable(Hit variable) {
    return isMasked(variable)
        ? with(
            variable, Map.of(VariableFields.VALUE, MASK_JSON, VariableFields.IS_TRUNCATED, false))
        : variable;
  }

  /// Even whether the evaluation has failed can depend on a masked value.
  private Hit maskSummary(Hit task) {
    if (!masked.hasAny(TaskFields.SUMMARY_VARIABLES.of(task))) return task;
    var changes = new HashMap<Field, @Nullable Object>();
    changes.put(TaskFields.SUMMARY, MaskedVariables.MASK);
    changes.put(TaskFields.SUMMARY_ERROR, null);
    return with(task, changes);
  }

  /// A former value does not have its variable's name. One whose variable is not found is masked.
  private CompletionStage<Hits> maskFormerValues(Hits page, Queries queries, TenantScope all) {
    if (page.hits().isEmpty()) return completedFuture(page);
    List<Long> keys =
        page.hits().stream().map(VariableValueFields.VARIABLE_KEY::of).distinct().toList();
    Map<Field, Object> mask =
        Map.of(VariableValueFields.VALUE, MASK_JSON, VariableValueFields.IS_TRUNCATED, false);
    return queries
        .all(all, Entity.VARIABLE, VariableFields.VARIABLE_KEY.in(keys), false)
        .thenApply(
            found -> {
              Set<Long> shown =
                  found.stream()
                      .filter(each -> !isMasked(each))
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

  private CompletionStage<Hits> maskObjects(
      Entity entity, TypedField<String> field, Hits page, Queries queries, TenantScope all) {
    List<Hit> filled = page.hits().stream().filter(hit -> field.of(hit) != null).toList();
    return masksOf(entity, filled, queries, all)
        .thenApply(masks -> each(page, hit -> maskObject(hit, field, masks)));
  }

  private static Hit maskObject(
      Hit hit, TypedField<String> field, Function<Hit, MaskedVariables> masks) {
    String json = field.of(hit);
    if (json == null) return hit;
    JsonObject variables = JsonObject.ofCanonical(json.getBytes(UTF_8));
    return with(hit, Map.of(field, masks.apply(hit).mask(variables).toString()));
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
