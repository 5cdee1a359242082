package io.skep.analysis.explain;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.skep.domain.view.Entity;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.VariableValueFields;
import io.skep.domain.view.field.Hit;
import org.jspecify.annotations.Nullable;

/// One value of a variable, with the step that set it.
///
/// @param holder the variable if this is its last value, else the former value
/// @param isInferred whether that step is only the most likely one
record VariableVersion(Hit variable, Hit holder, boolean isLast, Moment since, boolean isInferred) {

  String name() {
    return requireNonNull(VariableFields.NAME.of(variable));
  }

  long scopeKey() {
    return requireNonNull(VariableFields.SCOPE_KEY.of(variable));
  }

  /// JSON, or its beginning if it [#isCut].
  String text() {
    return textOf(holder);
  }

  boolean isCut() {
    return Boolean.TRUE.equals(
        (isLast ? VariableFields.IS_TRUNCATED : VariableValueFields.IS_TRUNCATED).of(holder));
  }

  /// `null` if the history has lost the value in the meantime.
  @Nullable String readWhole(HistoryReader reader) {
    if (!isCut()) return text();
    Hit whole = reader.find(isLast ? Entity.VARIABLE : Entity.VARIABLE_VALUE, holder.id());
    return whole == null ? null : textOf(whole);
  }

  private String textOf(Hit hit) {
    return requireNonNullElse(
        (isLast ? VariableFields.VALUE : VariableValueFields.VALUE).of(hit), "null");
  }
}
