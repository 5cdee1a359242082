package io.skep.domain.engine.process.element.event.definition;

import io.skep.domain.expression.Expression;
import java.util.List;

/// A condition that is waited for. It is evaluated when the waiting begins, and whenever a variable
/// changes that it names.
///
/// @param condition gives a boolean; anything else counts as false, for variables may be missing
///   yet
/// @param variables names of the variables that it depends on
/// @param onCreate whether new variables count
/// @param onUpdate whether variables count that get another value
public record ConditionDefinition(
    Expression condition, List<String> variables, boolean onCreate, boolean onUpdate)
    implements EventDefinition {}
