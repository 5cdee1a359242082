package io.skep.gateway.privacy;

import io.skep.domain.view.Entity;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.VariableValueFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Condition.All;
import io.skep.domain.view.field.Condition.Any;
import io.skep.domain.view.field.Condition.Compare;
import io.skep.domain.view.field.Condition.Member;
import io.skep.domain.view.field.Condition.Related;
import io.skep.domain.view.field.Operator;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/// Extends a filter of process instances to the previous values of their variables, so that an
/// erasure finds a person whose data was corrected later.
final class PreviousValueFilter {
  /// The operators that name a value. With the others, such as "not equal" or "less than", nearly
  /// every variable that has changed would match.
  private static final Set<Operator> NAMING =
      Set.of(
          Operator.EQUAL,
          Operator.IN,
          Operator.LIKE,
          Operator.CONTAINS_IGNORING_CASE,
          Operator.CONTAINS_WORDS,
          Operator.IN_IGNORING_CASE);

  private static final Condition NEVER = new Any(List.of());

  private PreviousValueFilter() {}

  /// A filter that matches all that the given one does, and also instances in which a variable had
  /// a value that the filter names.
  static Condition extend(Condition filter) {
    return switch (filter) {
      case All(var all) -> new All(map(all, PreviousValueFilter::extend));
      case Any(var any) -> new Any(map(any, PreviousValueFilter::extend));
      case Related current
          when current.entity() == Entity.VARIABLE && namesValue(current.condition()) ->
          new Any(List.of(current, previous(current)));
      default -> filter;
    };
  }

  private static Condition previous(Related current) {
    Condition values = ofPreviousValue(current.condition());
    return new Related(
        Entity.VARIABLE_VALUE, VariableValueFields.PROCESS_INSTANCE_KEY, current.ours(), values);
  }

  private static boolean namesValue(Condition ofVariable) {
    return switch (ofVariable) {
      case All(var all) -> all.stream().anyMatch(PreviousValueFilter::namesValue);
      case Any(var any) -> any.stream().anyMatch(PreviousValueFilter::namesValue);
      case Member member -> namesValue(member.compare());
      case Compare compare -> isOfValue(compare) && NAMING.contains(compare.operator());
      default -> false;
    };
  }

  /// Translates a condition on a variable into one on its previous values, which have no name.
  private static Condition ofPreviousValue(Condition ofVariable) {
    return switch (ofVariable) {
      case All(var all) -> new All(map(all, PreviousValueFilter::ofPreviousValue));
      case Any(var any) -> new Any(map(any, PreviousValueFilter::ofPreviousValue));
      case Member(var compare, var path) ->
          namesValue(compare) ? new Member(onPreviousValue(compare), path) : NEVER;
      case Compare compare when isOfValue(compare) ->
          namesValue(compare) ? onPreviousValue(compare) : NEVER;
      default ->
          new Related(
              Entity.VARIABLE,
              VariableFields.VARIABLE_KEY,
              VariableValueFields.VARIABLE_KEY,
              ofVariable);
    };
  }

  private static boolean isOfValue(Compare compare) {
    return compare.field().equals(VariableFields.VALUE);
  }

  private static Compare onPreviousValue(Compare compare) {
    return new Compare(VariableValueFields.VALUE, compare.operator(), compare.values());
  }

  private static List<Condition> map(List<Condition> parts, UnaryOperator<Condition> each) {
    return parts.stream().map(each).toList();
  }
}
