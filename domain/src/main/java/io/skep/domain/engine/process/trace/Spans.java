package io.skep.domain.engine.process.trace;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.trace.InstanceTrace;
import io.skep.domain.engine.kernel.trace.OpenSpan;
import io.skep.domain.engine.kernel.trace.SpanNote;
import io.skep.domain.engine.kernel.trace.SpanNote.Kind;
import io.skep.domain.engine.kernel.trace.TraceContext;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.ElementEvent.SpanNoted;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentCreated;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentResolved;
import io.skep.domain.engine.process.job.JobEvent;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.message.ProcessSubscriptionEvent.MessageCorrelated;
import io.skep.domain.engine.process.trace.EndedSpan.Ending;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Builds trace spans from the events of sampled instances. Called only while [Turn#isTracing].
public final class Spans {
  private static final int MAX_TEXT = 128;

  private Spans() {}

  /// The span that an event ends, `null` if there is none. Call this before the event is applied.
  public static @Nullable EndedSpan endedBy(Event event, Turn turn) {
    if (event instanceof ElementEvent.ElementCompleted(Place place))
      return end(place, Ending.COMPLETED, turn);
    if (event instanceof ElementEvent.ElementTerminated(Place place))
      return end(place, Ending.TERMINATED, turn);
    return event instanceof IncidentCreated incident ? of(incident, turn) : null;
  }

  private static @Nullable EndedSpan end(Place place, Ending ending, Turn turn) {
    InstanceTrace trace = sampled(place, turn);
    if (trace == null) return null;
    ElementInstance self = turn.state().elements().get(place.key());
    OpenSpan open = self.span() == null ? OpenSpan.EMPTY : self.span();
    long endMs = turn.machineMs();
    long parent;
    if (place.scopeKey() == 0) parent = trace.parentSpanId();
    else if (place.scopeKey() == place.processInstanceKey()) parent = trace.context().spanId();
    else parent = trace.spanOf(place.scopeKey());
    return new EndedSpan(
        Traces.contextOf(place, trace),
        parent,
        place.scopeKey() == 0 && parent != 0 && !trace.isCalled(),
        place,
        ending,
        self.startedAtMs() == 0 ? endMs : Math.min(self.startedAtMs(), endMs),
        endMs,
        open.notes(),
        open.droppedNotes());
  }

  private static @Nullable EndedSpan of(IncidentCreated incident, Turn turn) {
    InstanceTrace trace = sampled(incident.place(), turn);
    if (trace == null) return null;
    return new EndedSpan(
        trace.context().withSpan(trace.spanOf(incident.key())),
        Traces.contextOf(incident.place(), trace).spanId(),
        false,
        incident.place(),
        Ending.INCIDENT,
        turn.machineMs(),
        turn.machineMs(),
        List.of(note(Kind.INCIDENT_CREATED, incident.key(), incident.type().name(), turn)),
        0);
  }

  /// Stores a note about an applied event in the open span of its element instance.
  public static void note(Event event, Turn turn) {
    switch (event) {
      case JobEvent.JobActivated(var job, String worker, _) -> {
        JobKind kind = job.kind();
        boolean isListener = kind.isListener() || kind.isTaskListener();
        Kind noted = isListener ? Kind.LISTENER_ACTIVATED : Kind.JOB_ACTIVATED;
        keep((JobEvent) event, noted, worker, 0, turn);
      }
      case JobEvent.JobFailed failed -> keep(failed, Kind.JOB_FAILED, "", failed.retries(), turn);
      case JobEvent.JobTimedOut late -> keep(late, Kind.JOB_TIMED_OUT, "", 0, turn);
      case IncidentCreated e ->
          keep(e.place().key(), note(Kind.INCIDENT_CREATED, e.key(), e.type().name(), turn), turn);
      case IncidentResolved e ->
          keep(e.place().key(), note(Kind.INCIDENT_RESOLVED, e.key(), e.type().name(), turn), turn);
      case ElementEvent.InstanceSuspended _ -> keep(event, Kind.INSTANCE_SUSPENDED, turn);
      case ElementEvent.InstanceResumed _ -> keep(event, Kind.INSTANCE_RESUMED, turn);
      default -> {}
    }
  }

  /// Appends an event about a whole process instance, and notes it in the instance's span.
  public static void appendNoted(Event ofInstance, Kind kind, Turn turn) {
    turn.append(ofInstance);
    if (turn.isTracing()) keep(ofInstance, kind, turn);
  }

  /// Adds a link to a message's sender to the span of the element instance that received it.
  ///
  /// @param sender `null` if the message came without a trace
  public static void link(MessageCorrelated taken, @Nullable TraceContext sender, Turn turn) {
    TraceContext link =
        sender == null
            ? null
            : new TraceContext(
                sender.traceHigh(), sender.traceLow(), sender.spanId(), sender.flags(), "");
    keep(
        taken.elementInstanceKey(),
        new SpanNote(
            Kind.MESSAGE_CORRELATED, turn.machineMs(), taken.messageKey(), "", "", 0, link),
        turn);
  }

  private static void keep(JobEvent event, Kind kind, String worker, int retries, Turn turn) {
    String type = cut(event.origin().type());
    keep(
        event.origin().elementInstanceKey(),
        new SpanNote(kind, turn.machineMs(), event.key(), type, cut(worker), retries, null),
        turn);
  }

  private static void keep(Event ofInstance, Kind kind, Turn turn) {
    keep(ofInstance.key(), note(kind, 0, "", turn), turn);
  }

  private static void keep(long elementInstanceKey, SpanNote note, Turn turn) {
    ElementInstance holder = turn.state().elements().get(elementInstanceKey);
    if (holder != null && sampled(holder.place(), turn) != null)
      turn.append(new SpanNoted(elementInstanceKey, note));
  }

  private static SpanNote note(Kind kind, long key, String type, Turn turn) {
    return new SpanNote(kind, turn.machineMs(), key, type, "", 0, null);
  }

  private static @Nullable InstanceTrace sampled(Place place, Turn turn) {
    InstanceTrace trace = Traces.traceOf(place, turn);
    return trace != null && trace.context().isSampled() ? trace : null;
  }

  private static String cut(String text) {
    if (text.length() <= MAX_TEXT) return text;
    return text.substring(
        0, Character.isHighSurrogate(text.charAt(MAX_TEXT - 1)) ? MAX_TEXT - 1 : MAX_TEXT);
  }
}
