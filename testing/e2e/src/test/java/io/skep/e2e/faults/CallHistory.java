package io.skep.e2e.faults;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// The calls of all clients, in the order of their invocation. Thread-safe.
final class CallHistory {
  private final Instant start = Instant.now();
  private final long startNanos = System.nanoTime();
  private final List<Call> calls = new ArrayList<>();

  /// The time of day by the monotonic clock, so that it never goes back.
  Instant now() {
    return start.plusNanos(System.nanoTime() - startNanos);
  }

  /// Records the invocation, makes the call, and records its outcome.
  Reply record(int gateway, Call.Api api, Request request, Supplier<Reply> call) {
    int index;
    Instant invoked;
    synchronized (this) {
      index = calls.size();
      invoked = now();
      calls.add(new Call(gateway, api, request, invoked, Instant.MAX, Reply.PENDING));
    }
    Reply reply;
    try {
      reply = call.get();
    } catch (RuntimeException e) {
      reply = new Reply.Unexpected(e.toString());
    }
    synchronized (this) {
      calls.set(index, new Call(gateway, api, request, invoked, now(), reply));
    }
    return reply;
  }

  /// All calls so far. Those that have not ended have an unknown outcome.
  synchronized List<Call> all() {
    return List.copyOf(calls);
  }

  /// The acknowledged calls that were invoked after a time.
  synchronized List<Call> acknowledgedSince(Instant time) {
    return calls.reversed().stream()
        .takeWhile(call -> call.invoked().isAfter(time))
        .filter(Call::isAcknowledged)
        .toList();
  }
}
