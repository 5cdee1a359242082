package io.skep.domain.expression;

import java.util.List;

/// One of the input or output mappings that an [Expression] combines.
///
/// @param target the variable, and the names of properties within it
/// @param source the expression to assign. It may read the targets of other mappings
/// @param trace evaluates the source together with the mappings that it needs, and returns an
///   object with the members [#VALUE] and [#SEEN]
public record MappingStep(List<String> target, Expression source, Expression trace) {
  /// The member of a trace's result that holds the value of the source.
  public static final String VALUE = "value";

  /// The member of a trace's result that holds the variables that other mappings supplied.
  public static final String SEEN = "seen";
}
