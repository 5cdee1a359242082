package io.skep.analysis.replay;

import java.util.List;

/// Identifies an element instance without its key, so that it can be found in another run.
///
/// @param elementId equals `processId` for the process itself
/// @param iterations the loop counters of the multi-instance activities that contain it, outermost
///   first, including those of calling processes
/// @param occurrence how many instances with the same other components started before it
public record Address(
    String processId, String elementId, List<Integer> iterations, int occurrence) {}
