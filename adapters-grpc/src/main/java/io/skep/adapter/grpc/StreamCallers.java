package io.skep.adapter.grpc;

import io.grpc.Status;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Principal;
import io.skep.port.in.Access;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// Authenticates the callers of open job streams again, and ends a stream if the caller's token has
/// expired, the user was deleted, or the roles, permissions or tenants have changed. Clients then
/// reopen the stream with their current credentials.
final class StreamCallers {
  /// A stream survives this many rounds in which its caller cannot be identified.
  private static final int MOST_UNDECIDED = 3;

  private final Access access;
  private final Map<WorkerCall<?>, Opened> streams = new ConcurrentHashMap<>();
  private final AtomicBoolean isLooking = new AtomicBoolean();

  /// What a stream was opened with. Its text would show the secret.
  private static final class Opened {
    final String authorization;
    final Caller caller;
    int undecided;

    Opened(String authorization, Caller caller) {
      this.authorization = authorization;
      this.caller = caller;
    }
  }

  /// @param caller `null` if there is a refusal
  private record Verdict(Caller caller, Status refusal) {}

  StreamCallers(Access access) {
    this.access = access;
    access.onChange(() -> streams.forEach(this::endIfChanged));
  }

  /// The stream is forgotten in the first round after its end.
  void watch(WorkerCall<?> stream, String authorization, Caller caller) {
    var opened = new Opened(authorization, caller);
    streams.put(stream, opened);
    // The directory may have changed since the caller was identified.
    endIfChanged(stream, opened);
  }

  /// Looks at no credentials, so it waits for neither a hash nor a provider.
  private void endIfChanged(WorkerCall<?> stream, Opened opened) {
    Principal principal = opened.caller.principal();
    if (principal == null || stream.hasEnded()) return;
    Verdict verdict = await(listener -> access.identify(principal, listener));
    Status end = verdict.refusal() == null ? changeOf(opened, verdict.caller()) : verdict.refusal();
    if (end != null) stream.endEarly(end);
  }

  /// Begins a round, unless one is under way. Does not wait.
  void look() {
    if (streams.isEmpty() || !isLooking.compareAndSet(false, true)) return;
    Thread.startVirtualThread(
        () -> {
          try {
            lookAtAll();
          } finally {
            isLooking.set(false);
          }
        });
  }

  /// One after the other, and the same credentials once: passwords take long on purpose.
  private void lookAtAll() {
    streams.keySet().removeIf(WorkerCall::hasEnded);
    var verdicts = new HashMap<String, Verdict>();
    streams.forEach(
        (stream, opened) -> {
          Verdict verdict = verdicts.computeIfAbsent(opened.authorization, this::identify);
          Status end = reasonToEnd(opened, verdict);
          if (end != null) stream.endEarly(end);
        });
  }

  /// @return `null` if the stream stays open
  private static Status reasonToEnd(Opened opened, Verdict verdict) {
    Status refusal = verdict.refusal();
    if (refusal != null && refusal.getCode() == Status.Code.UNAVAILABLE)
      return ++opened.undecided > MOST_UNDECIDED ? refusal : null;
    opened.undecided = 0;
    return refusal == null ? changeOf(opened, verdict.caller()) : refusal;
  }

  /// @return `null` if the caller may what it might
  private static Status changeOf(Opened opened, Caller now) {
    if (opened.caller.hasSameRights(now)) return null;
    return Status.UNAUTHENTICATED.withDescription(
        "Expected '%s' to have the roles, permissions and tenants that the stream was opened with, but they have changed: open the stream again"
            .formatted(opened.caller.name()));
  }

  private Verdict identify(String authorization) {
    return await(listener -> access.identify(authorization, listener));
  }

  private static Verdict await(Consumer<Access.Listener> question) {
    var verdict = new CompletableFuture<Verdict>();
    question.accept(
        new Access.Listener() {
          @Override
          public void identified(Caller caller) {
            verdict.complete(new Verdict(caller, null));
          }

          @Override
          public void unknown(String reason) {
            verdict.complete(new Verdict(null, Status.UNAUTHENTICATED.withDescription(reason)));
          }

          @Override
          public void undecided(String reason) {
            verdict.complete(new Verdict(null, Status.UNAVAILABLE.withDescription(reason)));
          }
        });
    return verdict.join();
  }
}
