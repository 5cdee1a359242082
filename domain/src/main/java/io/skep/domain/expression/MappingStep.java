package io.skep.domain.expression;

import java.util.List;

/// One of the input or output mappings that an [Expression] combines.
///
/// @param target the variable, and the names of properties within it
/// @param source what is assigned. It may read the targets of earlier mappings
/// @param soFar this mapping and all before it, which give an object of variables
public record MappingStep(List<String> target, Expression source, Expression soFar) {}
