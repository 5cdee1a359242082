package io.skep.domain.expression;

import java.util.List;

/// One of the input or output mappings that an [Expression] combines.
///
/// @param target the variable, and the names of properties within it
/// @param source what is assigned. It may read the targets of other mappings
/// @param trace evaluates the source together with the mappings that it needs. It gives an object
///   with the members [#VALUE] and [#SEEN]
public record MappingStep(List<String> target, Expression source, Expression trace) {
  /// The value of the source.
  public static final String VALUE = "value";

  /// An object of the variables that the source got from other mappings.
  public static final String SEEN = "seen";
}
