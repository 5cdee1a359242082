package io.skep.domain.engine.process.trace;

import static io.skep.domain.engine.kernel.trace.TraceContext.PARENT_HEADER;
import static io.skep.domain.engine.kernel.trace.TraceContext.STATE_HEADER;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.trace.InstanceTrace;
import io.skep.domain.engine.kernel.trace.Sampling;
import io.skep.domain.engine.kernel.trace.TraceContext;
import io.skep.domain.engine.process.element.ElementEvent.TraceGiven;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import org.jspecify.annotations.Nullable;

/// Assigns traces to process instances, and propagates them to called instances and job workers.
/// Called only while [Turn#isTracing].
public final class Traces {
  private Traces() {}

  /// Assigns a trace to a new process instance: that of its call activity, that of
  /// [Turn#traceParent], or a new one. A called instance gets none if its caller has none.
  public static void begin(long key, Turn turn) {
    Sampling sampling = turn.state().sampling();
    if (sampling == null) return;
    long callerKey = turn.state().elements().get(key).callerKey();
    if (callerKey == 0) {
      var trace =
          InstanceTrace.begin(turn.traceParent(), sampling, turn.seed(), key, turn.machineMs());
      turn.append(new TraceGiven(key, trace));
      return;
    }
    InstanceTrace around = traceOf(turn.state().elements().get(callerKey).place(), turn);
    if (around != null) turn.append(new TraceGiven(key, around.call(callerKey, key)));
  }

  /// The span of an element instance, `null` if its process instance has no trace.
  public static @Nullable TraceContext contextOf(Place place, Turn turn) {
    InstanceTrace trace = traceOf(place, turn);
    return trace == null ? null : contextOf(place, trace);
  }

  static TraceContext contextOf(Place place, InstanceTrace trace) {
    return place.scopeKey() == 0
        ? trace.context()
        : trace.context().withSpan(trace.spanOf(place.key()));
  }

  static @Nullable InstanceTrace traceOf(Place place, Turn turn) {
    ElementInstance root = turn.state().elements().get(place.processInstanceKey());
    return root == null ? null : root.trace();
  }

  /// Adds the element instance's span to a job's headers. This includes unsampled spans, so that
  /// the worker makes the same sampling decision. The model's own headers take precedence.
  public static JsonObject headers(JsonObject own, Place place, Turn turn) {
    TraceContext context = contextOf(place, turn);
    if (context == null || has(own, PARENT_HEADER)) return own;
    var all = new JsonObject.Builder();
    for (int i = 0; i < own.size(); i++) all.append(own.name(i), own, i);
    all.append(PARENT_HEADER, Json.quote(context.traceparent()));
    if (!context.state().isEmpty() && !has(own, STATE_HEADER))
      all.append(STATE_HEADER, Json.quote(context.state()));
    return all.build();
  }

  private static boolean has(JsonObject headers, String name) {
    for (int i = 0; i < headers.size(); i++)
      if (headers.name(i).equalsIgnoreCase(name)) return true;
    return false;
  }
}
