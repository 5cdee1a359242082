package io.skep.adapter.tracing;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanId;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.data.EventData;
import io.opentelemetry.sdk.trace.data.LinkData;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.data.StatusData;
import io.skep.domain.engine.kernel.trace.SpanNote;
import io.skep.domain.engine.kernel.trace.TraceContext;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.trace.EndedSpan;
import io.skep.domain.view.value.BpmnElementType;
import io.skep.port.out.CallSpan;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/// Gives the engine's spans their names and attributes. Keys are texts, as in the REST API:
/// browsers round numbers of that size.
record SpanMapper(Resource resource) {
  private static final String JOB_KEY = "skep.job.key";
  private static final String JOB_TYPE = "skep.job.type";

  SpanData map(EndedSpan span) {
    AttributesBuilder attributes = attributes(span.place());
    var events = new ArrayList<EventData>();
    var links = new ArrayList<LinkData>();
    String name = span.place().element().id();
    StatusData status = StatusData.unset();
    if (span.ending() == EndedSpan.Ending.INCIDENT) {
      SpanNote incident = span.notes().getFirst();
      name = "incident " + name;
      attributes.putAll(attributes(incident)).put("error.type", incident.type());
      status = StatusData.create(StatusCode.ERROR, incident.type());
    } else {
      attributes.put("skep.outcome", span.ending().name().toLowerCase(Locale.ROOT));
      for (SpanNote note : span.notes()) {
        Attributes own = attributes(note);
        String event = note.kind().name().toLowerCase(Locale.ROOT).replaceFirst("_", ".");
        events.add(EventData.create(nanos(note.atMs()), event, own));
        if (note.link() != null) links.add(LinkData.create(context(note.link(), true), own));
        if (note.kind() == SpanNote.Kind.JOB_ACTIVATED) attributes.put(JOB_TYPE, note.type());
      }
    }
    SpanContext parent =
        span.parentSpanId() == 0
            ? SpanContext.getInvalid()
            : context(span.context().withSpan(span.parentSpanId()), span.isParentRemote());
    return new MappedSpan(
        resource,
        name,
        SpanKind.INTERNAL,
        context(span.context(), false),
        parent,
        status,
        nanos(span.startMs()),
        nanos(span.endMs()),
        attributes.build(),
        events,
        events.size() + span.droppedNotes(),
        links);
  }

  /// Follows OpenTelemetry's semantic conventions, except that it omits `url.full`, which can
  /// contain secrets.
  SpanData map(CallSpan span) {
    CallSpan.Request request = span.request();
    CallSpan.Job job = span.job();
    AttributesBuilder attributes =
        Attributes.builder()
            .put("url.scheme", request.scheme())
            .put("server.address", request.host())
            .put("server.port", request.port())
            .put(JOB_KEY, Long.toString(job.key()))
            .put(JOB_TYPE, job.type())
            .put("skep.tenant.id", job.tenantId())
            .put("skep.process.instance.key", Long.toString(job.processInstanceKey()))
            .put("skep.element.id", job.elementId());
    if (request.scheme().startsWith("http"))
      attributes.put("http.request.method", request.operation());
    if (span.status() > 0) attributes.put("http.response.status_code", span.status());
    if (span.error() != null) attributes.put("error.type", span.error());
    return new MappedSpan(
        resource,
        request.operation(),
        SpanKind.CLIENT,
        context(span.context(), false),
        context(span.context().withSpan(span.parentSpanId()), false),
        span.error() == null ? StatusData.unset() : StatusData.error(),
        nanos(span.startMs()),
        nanos(span.endMs()),
        attributes.build(),
        List.of(),
        0,
        List.of());
  }

  private static AttributesBuilder attributes(Place place) {
    ProcessDefinition definition = place.definition();
    return Attributes.builder()
        .put("skep.process.id", definition.bpmnProcessId())
        .put("skep.process.version", definition.version())
        .put("skep.process.definition.key", Long.toString(definition.key()))
        .put("skep.process.instance.key", Long.toString(place.processInstanceKey()))
        .put("skep.tenant.id", definition.tenantId())
        .put("skep.element.id", place.element().id())
        .put("skep.element.type", BpmnElementType.of(place.element().type()).name())
        .put("skep.element.instance.key", Long.toString(place.key()));
  }

  private static Attributes attributes(SpanNote note) {
    String key = Long.toString(note.key());
    AttributesBuilder to = Attributes.builder();
    return (switch (note.kind()) {
          case JOB_ACTIVATED, LISTENER_ACTIVATED ->
              to.put(JOB_KEY, key).put(JOB_TYPE, note.type()).put("skep.job.worker", note.worker());
          case JOB_FAILED ->
              to.put(JOB_KEY, key)
                  .put(JOB_TYPE, note.type())
                  .put("skep.job.retries", note.retries());
          case JOB_TIMED_OUT -> to.put(JOB_KEY, key).put(JOB_TYPE, note.type());
          case INCIDENT_CREATED, INCIDENT_RESOLVED ->
              to.put("skep.incident.key", key).put("skep.incident.type", note.type());
          case MESSAGE_CORRELATED -> to.put("skep.message.key", key);
          case INSTANCE_MIGRATED, INSTANCE_MODIFIED, INSTANCE_SUSPENDED, INSTANCE_RESUMED -> to;
        })
        .build();
  }

  private static SpanContext context(TraceContext own, boolean isRemote) {
    String spanId = SpanId.fromLong(own.spanId());
    TraceFlags flags = TraceFlags.fromByte((byte) own.flags());
    return isRemote
        ? SpanContext.createFromRemoteParent(own.traceId(), spanId, flags, state(own.state()))
        : SpanContext.create(own.traceId(), spanId, flags, state(own.state()));
  }

  private static TraceState state(String header) {
    if (header.isEmpty()) return TraceState.getDefault();
    var state = TraceState.builder();
    // Each goes before those that were put so far.
    for (String member : List.of(header.split(",", -1)).reversed()) {
      int at = member.indexOf('=');
      state.put(member.substring(0, at), member.substring(at + 1));
    }
    return state.build();
  }

  private static long nanos(long epochMs) {
    return TimeUnit.MILLISECONDS.toNanos(epochMs);
  }
}
