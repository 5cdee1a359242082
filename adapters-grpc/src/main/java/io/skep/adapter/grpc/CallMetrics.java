package io.skep.adapter.grpc;

import io.camunda.zeebe.gateway.protocol.GatewayGrpc;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.skep.port.out.GatewayMetrics;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reports the calls of the gateway protocol, also those that end before they reach a handler.
final class CallMetrics extends ServerStreamTracer.Factory {
  private static final ServerStreamTracer NOTHING = new ServerStreamTracer() {};

  /// Their names by their full names. Others are not reported: clients can make up any.
  private static final Map<String, String> METHODS =
      Stream.concat(
              GatewayGrpc.getServiceDescriptor().getMethods().stream(), LaterCalls.ALL.stream())
          .collect(
              Collectors.toUnmodifiableMap(
                  MethodDescriptor::getFullMethodName, MethodDescriptor::getBareMethodName));

  private static final Context.Key<Call> CALL = Context.key("skep.call");

  private final GatewayMetrics metrics;

  CallMetrics(GatewayMetrics metrics) {
    this.metrics = metrics;
  }

  /// Tells of the bytes of the current call's requests while they come, on its event loop. Only a
  /// tracer hears of them before a request is whole.
  static void onRequestBytes(LongConsumer listener) {
    Call call = CALL.get();
    if (call != null) call.bytes = listener;
  }

  @Override
  public ServerStreamTracer newServerStreamTracer(String fullMethodName, Metadata headers) {
    String method = METHODS.get(fullMethodName);
    return method == null ? NOTHING : new Call(method);
  }

  private final class Call extends ServerStreamTracer {
    private final String method;
    private final long startNanos = System.nanoTime();
    private volatile LongConsumer bytes;

    private Call(String method) {
      this.method = method;
      metrics.started(method);
    }

    @Override
    public Context filterContext(Context context) {
      return context.withValue(CALL, this);
    }

    @Override
    public void inboundWireSize(long more) {
      LongConsumer listener = bytes;
      if (listener != null) listener.accept(more);
    }

    @Override
    public void streamClosed(Status status) {
      metrics.ended(method, status.getCode().name(), System.nanoTime() - startNanos);
    }
  }
}
