package io.skep.analysis.replay;

import java.util.List;
import java.util.Set;

/// The inputs of an ended process instance. With its original models, they reproduce the path and
/// the variables that the history has.
///
/// @param businessId empty if it has none
/// @param inputs in order; the first is the [Input.Start]
/// @param maskedReads the masked variables that expressions have read. If there are any, the values
///   in the trace may differ from the real ones
public record Recording(
    long processInstanceKey,
    String processId,
    String tenantId,
    String businessId,
    List<Input> inputs,
    Trace trace,
    List<OverdueTimer> overdueTimers,
    Set<String> maskedReads) {}
