package io.skep.analysis.past;

import static io.skep.analysis.past.HistoryReader.number;
import static io.skep.analysis.past.HistoryReader.text;

import io.skep.domain.view.VariableFields;
import io.skep.domain.view.VariableValueFields;
import io.skep.domain.view.field.Hit;
import java.util.List;

/// A variable with all values that it has had.
///
/// @param formerValues oldest first; each says how it was replaced
public record PastVariable(Hit latest, List<Hit> formerValues) {
  public long key() {
    return latest.id();
  }

  public long scopeKey() {
    return number(VariableFields.SCOPE_KEY, latest);
  }

  public String name() {
    return text(VariableFields.NAME, latest);
  }

  /// JSON, or its beginning unless whole values were read.
  ///
  /// @param index from 0 for the first value to the number of former values for the latest
  public String value(int index) {
    return index < formerValues.size()
        ? text(VariableValueFields.VALUE, formerValues.get(index))
        : text(VariableFields.VALUE, latest);
  }

  /// The value that it had after the event with a number.
  public String valueAsOf(long number) {
    return value((int) formerValues.stream().takeWhile(former -> former.id() <= number).count());
  }
}
