package io.skep.domain.search;

import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Evaluates search conditions in memory. This is the reference for their meaning, which the
/// history's databases must match.
///
/// @param items all items of an entity
public record ConditionCheck(Function<Entity, List<Hit>> items) {

  public boolean holds(Condition condition, Hit item) {
    return switch (condition) {
      case Condition.All(List<Condition> all) -> all.stream().allMatch(each -> holds(each, item));
      case Condition.Any(List<Condition> any) -> any.stream().anyMatch(each -> holds(each, item));
      case Condition.Related related ->
          items.apply(related.entity()).stream()
              .filter(other -> areRelated(related, item, other))
              .anyMatch(other -> holds(related.condition(), other));
      case Condition.Member member ->
          JsonMembers.holds(member, (String) item.value(member.compare().field()));
      case Condition.Unrelated(var related) -> !holds(related, item);
      case Condition.Compare(var field, var operator, var values) ->
          compare(item.value(field), operator, values);
    };
  }

  private static boolean areRelated(Condition.Related related, Hit item, Hit other) {
    Object ours = item.value(related.ours());
    return ours != null && ours.equals(other.value(related.theirs()));
  }

  /// Whether a comparison holds for a value as hits have it.
  public static boolean compare(@Nullable Object value, Operator operator, List<Object> with) {
    return switch (operator) {
      case EXISTS -> with.getFirst().equals(value != null && !value.equals(List.of()));
      case NOT_EQUAL, NOT_IN -> !any(value, Operator.IN, with);
      default -> any(value, operator, with);
    };
  }

  /// Whether it holds for the value, or for one in a list.
  private static boolean any(@Nullable Object value, Operator operator, List<Object> with) {
    return value instanceof List<?> list
        ? list.stream().anyMatch(each -> one(each, operator, with))
        : value != null && one(value, operator, with);
  }

  private static String folded(Object text) {
    return CaseFolding.fold((String) text);
  }

  private static boolean one(Object value, Operator operator, List<Object> with) {
    return switch (operator) {
      case EQUAL, IN -> with.stream().anyMatch(each -> Objects.equals(value, each));
      case GREATER -> HitOrder.compareValues(value, with.getFirst()) > 0;
      case GREATER_OR_EQUAL -> HitOrder.compareValues(value, with.getFirst()) >= 0;
      case LESS -> HitOrder.compareValues(value, with.getFirst()) < 0;
      case LESS_OR_EQUAL -> HitOrder.compareValues(value, with.getFirst()) <= 0;
      case LIKE -> Wildcards.matches((String) with.getFirst(), value.toString());
      case CONTAINS_IGNORING_CASE -> folded(value).contains(folded(with.getFirst()));
      case CONTAINS_WORDS -> Words.areIn((String) value, Words.of((String) with.getFirst()));
      case IN_IGNORING_CASE ->
          with.stream().map(ConditionCheck::folded).anyMatch(folded(value)::equals);
      case EXISTS, NOT_EQUAL, NOT_IN -> throw new IllegalArgumentException(operator.name());
    };
  }
}
