package io.skep.gateway.notification;

import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.TypedField;
import java.util.List;
import java.util.stream.Stream;

/// The times of the events that one notification covers, in epoch milliseconds.
///
/// @param fromMs inclusive; 0 for the first notification
/// @param untilMs exclusive
record Period(long fromMs, long untilMs) {

  /// Holds if a date is present, and in the period.
  Condition contains(TypedField<Long> date) {
    return Condition.all(
        date.compare(Operator.GREATER_OR_EQUAL, fromMs), date.compare(Operator.LESS, untilMs));
  }

  /// Holds if the latest of these dates is in the period. An absent date counts as 0.
  Condition hasLatestOf(List<TypedField<Long>> dates) {
    Stream<Condition> noneIsLater = dates.stream().map(this::endsAfter);
    if (fromMs == 0) return new Condition.All(noneIsLater.toList());
    Condition oneIsWithin =
        new Condition.Any(
            dates.stream().map(date -> date.compare(Operator.GREATER_OR_EQUAL, fromMs)).toList());
    return new Condition.All(Stream.concat(Stream.of(oneIsWithin), noneIsLater).toList());
  }

  /// Holds if a date is absent, or before the end of the period.
  Condition endsAfter(TypedField<Long> date) {
    return new Condition.Any(List.of(date.compare(Operator.LESS, untilMs), date.exists(false)));
  }
}
