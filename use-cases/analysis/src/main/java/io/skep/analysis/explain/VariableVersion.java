package io.skep.analysis.explain;

import io.skep.analysis.past.HistoryReader;
import io.skep.analysis.past.PastVariable;
import io.skep.domain.access.MaskedVariables;
import io.skep.domain.view.Entity;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.VariableValueFields;
import io.skep.domain.view.field.Hit;
import org.jspecify.annotations.Nullable;

/// One value of a variable, with the step that set it.
///
/// @param index see [PastVariable#value]
/// @param isInferred whether that step is only the most likely one
record VariableVersion(PastVariable variable, int index, Moment since, boolean isInferred) {
  String name() {
    return variable.name();
  }

  long scopeKey() {
    return variable.scopeKey();
  }

  /// Whether input mappings compute it from one of these variables.
  boolean isCopyOf(MaskedVariables masked) {
    return masked.hasAny(VariableFields.SOURCE_NAMES.of(variable.latest()));
  }

  /// JSON, or its beginning.
  String text() {
    return variable.value(index);
  }

  /// `null` if the history has lost the value in the meantime.
  @Nullable String readWhole(HistoryReader reader) {
    boolean isLast = index == variable.formerValues().size();
    Hit holder = isLast ? variable.latest() : variable.formerValues().get(index);
    Boolean isCut =
        (isLast ? VariableFields.IS_TRUNCATED : VariableValueFields.IS_TRUNCATED).of(holder);
    if (!Boolean.TRUE.equals(isCut)) return text();
    Hit whole = reader.find(isLast ? Entity.VARIABLE : Entity.VARIABLE_VALUE, holder.id());
    return whole == null
        ? null
        : (isLast ? VariableFields.VALUE : VariableValueFields.VALUE).of(whole);
  }
}
