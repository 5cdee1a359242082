package io.skep.load;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.google.protobuf.MessageLite;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.function.Consumer;

/// Sends what an operation needs after its start, and again while it is refused for want of room.
/// On the gateway's event loop only.
record Commands(Gateway gateway, Listener listener) {

  /// What becomes of commands that do not succeed.
  interface Listener {
    /// A request was refused for want of room, and will be sent again.
    void refused();

    /// A step of an operation has failed.
    void lost(long key, String call, Status status);
  }

  /// @param call its name, for the report
  /// @param key of the operation, which is lost if the call fails
  /// @param then follows when it is acknowledged
  <T extends MessageLite> void send(
      String call, long key, Consumer<StreamObserver<T>> request, Runnable then) {
    send(call, key, request, then, 0);
  }

  private <T extends MessageLite> void send(
      String call, long key, Consumer<StreamObserver<T>> request, Runnable then, int refusals) {
    request.accept(
        Answer.to(
            gateway,
            _ -> then.run(),
            status -> {
              if (status.getCode() != Status.Code.RESOURCE_EXHAUSTED) {
                listener.lost(key, call, status);
                return;
              }
              listener.refused();
              var _ =
                  gateway
                      .loop()
                      .schedule(
                          () -> send(call, key, request, then, refusals + 1),
                          Operation.pauseMs(refusals),
                          MILLISECONDS);
            }));
  }
}
