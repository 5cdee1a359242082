package io.skep.adapter.grpc;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.envelope.Envelopes;
import io.skep.domain.engine.kernel.trace.TraceContext;
import io.skep.port.in.CommandGateway;
import org.jspecify.annotations.Nullable;

/// Brings the trace in a call's metadata to its command, if the gateway takes traces.
record CallTraces(CommandGateway commands) implements ServerInterceptor {
  private static final Metadata.Key<String> PARENT =
      Metadata.Key.of(TraceContext.PARENT_HEADER, Metadata.ASCII_STRING_MARSHALLER);
  private static final Metadata.Key<String> STATE =
      Metadata.Key.of(TraceContext.STATE_HEADER, Metadata.ASCII_STRING_MARSHALLER);
  private static final Context.Key<Sent> SENT = Context.key("trace");

  private record Sent(String traceparent, @Nullable String tracestate) {}

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    String parent = commands.takesTraces() ? joined(headers, PARENT) : null;
    if (parent == null) return next.startCall(call, headers);
    Context own = Context.current().withValue(SENT, new Sent(parent, joined(headers, STATE)));
    return Contexts.interceptCall(own, call, headers, next);
  }

  private static @Nullable String joined(Metadata headers, Metadata.Key<String> key) {
    Iterable<String> values = headers.getAll(key);
    return values == null ? null : String.join(",", values);
  }

  /// A command with the trace of the call that is being handled, if that has one.
  static Command around(Command command) {
    Sent sent = SENT.get();
    return sent == null
        ? command
        : Envelopes.traced(command, sent.traceparent(), sent.tracestate());
  }
}
