package io.skep.domain.engine.process.element.event.definition;

import io.skep.domain.expression.Expression;
import java.util.List;

/// The definition of a conditional event. The condition is evaluated when the subscription opens,
/// and whenever one of its variables changes.
///
/// @param condition evaluates to a boolean; anything else counts as false, because variables may
///   not exist yet
/// @param variables the names of the variables that the condition depends on
/// @param onCreate whether creating such a variable causes an evaluation
/// @param onUpdate whether updating such a variable causes an evaluation
public record ConditionDefinition(
    Expression condition, List<String> variables, boolean onCreate, boolean onUpdate)
    implements EventDefinition {}
