package org.apache.ratis.grpc.util;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.Channel;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ClientInterceptor;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;

/// Replaces Ratis' class of this name, which sees each response to a piece of a snapshot.
///
/// Ratis registers a piece as pending only after it has sent it. A response that arrives in between
/// makes its handler throw, which cancels the transfer. That is likely for the small requests that
/// keep a long transfer alive, so such a transfer would start over for ever. This class delivers
/// the response again once the piece is registered. Up to the point where it throws, the handler
/// can be repeated safely.
public class ResponseNotifyClientInterceptor implements ClientInterceptor {
  /// The message with which Ratis' handler rejects an early response.
  static final String NOT_PENDING = "index == null";

  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
  private static final int MAX_RETRIES = 3_000;

  private final Consumer<Object> notifier;

  /// @param notifier called once for each response, before Ratis' handler
  public ResponseNotifyClientInterceptor(Consumer<Object> notifier) {
    this.notifier = notifier;
  }

  @Override
  public <Q, R> ClientCall<Q, R> interceptCall(
      MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
    return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
      @Override
      public void start(Listener<R> handler, Metadata headers) {
        super.start(listenerFor(handler), headers);
      }
    };
  }

  <R> ClientCall.Listener<R> listenerFor(ClientCall.Listener<R> handler) {
    return new SimpleForwardingClientCallListener<>(handler) {
      @Override
      public void onMessage(R response) {
        notifier.accept(response);
        deliver(response, handler);
      }
    };
  }

  private static <R> void deliver(R response, ClientCall.Listener<R> handler) {
    for (int retries = 0; ; retries++) {
      try {
        handler.onMessage(response);
        return;
      } catch (NullPointerException e) {
        if (!NOT_PENDING.equals(e.getMessage()) || retries == MAX_RETRIES) throw e;
        LockSupport.parkNanos(RETRY_NANOS);
      }
    }
  }
}
