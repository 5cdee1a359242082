package io.skep.domain.expression;

import java.util.List;
import java.util.function.Function;

/// A function that is added to the language for one evaluation. The engine adds none.
///
/// @param parameters their names
/// @param body is given the arguments as JSON, one for each parameter. Of the type of its value
///   only [ValueType#DURATION] is kept. May be called again if the evaluation starts over
public record HostFunction(
    List<String> parameters, Function<List<byte[]>, Evaluation.Value> body) {}
