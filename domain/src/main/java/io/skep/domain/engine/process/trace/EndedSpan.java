package io.skep.domain.engine.process.trace;

import io.skep.domain.engine.kernel.trace.OpenSpan;
import io.skep.domain.engine.kernel.trace.SpanNote;
import io.skep.domain.engine.kernel.trace.TraceContext;
import io.skep.domain.engine.process.element.Place;
import java.util.List;

/// The span of an element instance that has ended, or of an incident, in a sampled instance.
///
/// @param parentSpanId 0 for the root of a trace
/// @param isParentRemote whether the parent is a span of another service
/// @param place the place of the element instance; for an incident, of the instance that it stops
/// @param startMs epoch milliseconds by the leaders' clocks, as is the end
/// @param notes as in [OpenSpan]; an incident has one note, for its creation
public record EndedSpan(
    TraceContext context,
    long parentSpanId,
    boolean isParentRemote,
    Place place,
    Ending ending,
    long startMs,
    long endMs,
    List<SpanNote> notes,
    int droppedNotes) {

  /// Why the span is sent.
  public enum Ending {
    COMPLETED,
    TERMINATED,
    /// An incident's span has no duration. It is sent immediately, whereas the element's span shows
    /// the incident only when the element ends.
    INCIDENT
  }
}
