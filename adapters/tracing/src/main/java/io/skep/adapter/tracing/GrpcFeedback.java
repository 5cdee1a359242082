package io.skep.adapter.tracing;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.function.Consumer;

/// Reports the [Feedback] in a gRPC response before the SDK's exporter gets the response.
record GrpcFeedback(Consumer<Feedback> feedback) implements ClientInterceptor {
  @Override
  public <Q, R> ClientCall<Q, R> interceptCall(
      MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
    return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
      @Override
      public void start(Listener<R> listener, Metadata headers) {
        super.start(observed(listener), headers);
      }
    };
  }

  private <R> ClientCall.Listener<R> observed(ClientCall.Listener<R> listener) {
    return new SimpleForwardingClientCallListener<>(listener) {
      @Override
      public void onMessage(R message) {
        if (message instanceof byte[] body) feedback.accept(Feedback.ofBody(body));
        super.onMessage(message);
      }

      @Override
      public void onClose(Status status, Metadata trailers) {
        String obstacle = Obstacles.of(status.getCause());
        if (obstacle != null) feedback.accept(new Feedback(0, obstacle, null));
        else if (!status.isOk()) feedback.accept(Feedback.ofTrailers(trailers));
        super.onClose(status, trailers);
      }
    };
  }
}
