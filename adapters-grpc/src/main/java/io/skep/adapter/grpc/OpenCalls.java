package io.skep.adapter.grpc;

import com.google.protobuf.MessageLite;
import io.camunda.zeebe.gateway.protocol.GatewayGrpc;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/// Counts the calls of clients that are open and the bytes that they hold, and refuses what is
/// beyond the limits before it is looked into. Also keeps back answers that clients would not take.
///
/// A call counts until its client has the answer. One that its client has given up counts until
/// what it asked for is through, unless that is called off with it.
final class OpenCalls implements ServerInterceptor {
  /// Calls that a gateway keeps waiting. They may take up half of the room: so that work goes on
  /// however many wait.
  private static final Set<String> WAITING =
      names(
          GatewayGrpc.getActivateJobsMethod(),
          GatewayGrpc.getStreamActivatedJobsMethod(),
          GatewayGrpc.getCreateProcessInstanceWithResultMethod());

  /// Calls that let work end, and those that tell how it is. They may take up all of the room;
  /// whatever else there is three quarters: so that work ends however much more is brought.
  private static final Set<String> ENDING =
      names(
          GatewayGrpc.getCompleteJobMethod(),
          GatewayGrpc.getFailJobMethod(),
          GatewayGrpc.getCancelProcessInstanceMethod(),
          GatewayGrpc.getTopologyMethod());

  /// Calls that end as soon as their client has gone.
  private static final Set<String> CALLED_OFF =
      names(GatewayGrpc.getActivateJobsMethod(), GatewayGrpc.getStreamActivatedJobsMethod());

  /// Smaller requests are counted once they are whole, and have a reserve beyond the limit.
  private static final int SMALL_BYTES = 2_048;

  private final CallLimits limits;
  private final int maxMessageBytes;
  private final AtomicInteger calls = new AtomicInteger();
  private final AtomicLong bytes = new AtomicLong();

  /// @param maxMessageBytes how large an answer may be
  OpenCalls(CallLimits limits, int maxMessageBytes) {
    this.limits = limits;
    this.maxMessageBytes = maxMessageBytes;
  }

  private static Set<String> names(MethodDescriptor<?, ?>... methods) {
    return Arrays.stream(methods)
        .map(MethodDescriptor::getFullMethodName)
        .collect(Collectors.toUnmodifiableSet());
  }

  private long reserveBytes() {
    return limits.bytes() / 16;
  }

  /// Whether clients take answers as fast as they get them, by and large.
  boolean isRoomForAnswers() {
    return bytes.get() <= limits.bytes();
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    int quarters = quarters(call.getMethodDescriptor());
    int most = (int) Math.max(1, limits.calls() * (long) quarters / 4);
    if (calls.incrementAndGet() > most) {
      calls.decrementAndGet();
      refuse(
          call,
          "Expected at most %d calls to be open, including this call to %s (see skep.gateway.maxCalls), but the limit is reached: try again later"
              .formatted(most, call.getMethodDescriptor().getBareMethodName()));
      return new ServerCall.Listener<>() {};
    }
    var counted = new Counted<>(call, limits.bytes() * quarters / 4);
    CallMetrics.onRequestBytes(counted);
    try {
      return counted.listener(next.startCall(counted, headers));
    } catch (RuntimeException e) {
      counted.release();
      throw e;
    }
  }

  private static int quarters(MethodDescriptor<?, ?> method) {
    String name = method.getFullMethodName();
    if (WAITING.contains(name)) return 2;
    boolean isOfOthers = !GatewayGrpc.SERVICE_NAME.equals(method.getServiceName());
    return isOfOthers || ENDING.contains(name) ? 4 : 3;
  }

  private static void refuse(ServerCall<?, ?> call, String why) {
    call.close(Status.RESOURCE_EXHAUSTED.withDescription(why), new Metadata());
  }

  private final class Counted<Q, R> extends SimpleForwardingServerCall<Q, R>
      implements LongConsumer {
    private final long mostBytes;
    private final boolean calledOff;
    private long held;

    /// The request is where an answer will come from.
    private boolean handed;

    /// Of the event loop, like the bytes of the request that have come so far.
    private boolean refused;

    private long arrived;
    private long heldOfRequest;

    private boolean answered;
    private boolean over;
    private boolean released;

    /// The answer was not sent, and the client knows why.
    private boolean keptBack;

    Counted(ServerCall<Q, R> call, long mostBytes) {
      super(call);
      this.mostBytes = mostBytes;
      calledOff = CALLED_OFF.contains(call.getMethodDescriptor().getFullMethodName());
    }

    ServerCall.Listener<Q> listener(ServerCall.Listener<Q> listener) {
      return new SimpleForwardingServerCallListener<>(listener) {
        @Override
        public void onMessage(Q message) {
          if (refused) return;
          String tooMany = RequestCounts.refusal(message);
          if (tooMany != null) {
            refused = true;
            close(Status.INVALID_ARGUMENT.withDescription(tooMany), new Metadata());
            return;
          }
          long all = holdRequest(message);
          if (all <= mostBytes + (size(message) < SMALL_BYTES ? reserveBytes() : 0)) {
            super.onMessage(message);
            return;
          }
          refuseForBytes(all);
        }

        @Override
        public void onHalfClose() {
          if (refused) return;
          synchronized (Counted.this) {
            handed = true;
          }
          try {
            super.onHalfClose();
          } catch (RuntimeException e) {
            release();
            throw e;
          }
        }

        @Override
        public void onComplete() {
          try {
            super.onComplete();
          } finally {
            ended();
          }
        }

        @Override
        public void onCancel() {
          try {
            super.onCancel();
          } finally {
            ended();
          }
        }
      };
    }

    @Override
    public void sendMessage(R message) {
      int size = size(message);
      if (size > maxMessageBytes) {
        keptBack = true;
        super.close(tooLarge(size), new Metadata());
        return;
      }
      // On a stream gRPC's flow control says how much waits.
      if (!getMethodDescriptor().equals(GatewayGrpc.getStreamActivatedJobsMethod()))
        holdBytes(size);
      super.sendMessage(message);
    }

    @Override
    public void close(Status status, Metadata trailers) {
      if (!keptBack) super.close(status, trailers);
      synchronized (this) {
        answered = true;
        if (!over) return;
      }
      release();
    }

    /// Counts a large request while it comes: until it is whole it lies in buffers, of which many
    /// requests at once would leave none to the log.
    @Override
    public void accept(long more) {
      if (refused) return;
      arrived += more;
      if (arrived < SMALL_BYTES) return;
      long all = holdBytes(arrived - heldOfRequest);
      heldOfRequest = arrived;
      if (all > mostBytes) refuseForBytes(all);
    }

    private long holdRequest(Object message) {
      long all = holdBytes(size(message) - heldOfRequest);
      arrived = 0;
      heldOfRequest = 0;
      return all;
    }

    private void refuseForBytes(long all) {
      refused = true;
      // At once, or those that are still coming would be refused for its sake.
      synchronized (this) {
        holdBytes(-held);
      }
      refuse(
          this,
          "Expected messages of clients to take at most %d bytes together, but with this one it would be %d: try again later"
              .formatted(mostBytes, all));
    }

    /// @return what all calls hold
    private synchronized long holdBytes(long size) {
      if (released) return 0;
      held += size;
      return bytes.addAndGet(size);
    }

    private static int size(Object message) {
      return message instanceof MessageLite known ? known.getSerializedSize() : 0;
    }

    /// A client refuses what is larger than it takes with RESOURCE_EXHAUSTED, by itself, and some
    /// then repeat the call. Nobody repeats this.
    private Status tooLarge(int size) {
      return Status.OUT_OF_RANGE.withDescription(
          "Expected a response of at most %d bytes (zeebe.gateway.network.maxMessageSize), but it has %d. The %s request was still executed"
              .formatted(maxMessageBytes, size, getMethodDescriptor().getBareMethodName()));
    }

    /// The client has the answer, or has gone.
    private void ended() {
      synchronized (this) {
        over = true;
        if (handed && !answered && !calledOff) return;
      }
      release();
    }

    void release() {
      synchronized (this) {
        if (released) return;
        released = true;
        bytes.addAndGet(-held);
      }
      calls.decrementAndGet();
    }
  }
}
