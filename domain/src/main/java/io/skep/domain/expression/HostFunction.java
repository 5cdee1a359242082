package io.skep.domain.expression;

import java.util.List;
import java.util.function.Function;

/// A function that a caller adds to the expression language for one evaluation. The engine itself
/// adds none.
///
/// @param parameters the parameter names
/// @param body receives one JSON argument for each parameter. Its result's type is preserved only
///   for [ValueType#DURATION]. It may be called again if the evaluation restarts
public record HostFunction(
    List<String> parameters, Function<List<byte[]>, Evaluation.Value> body) {}
