package io.skep.e2e.faults;

import java.time.Instant;

/// One request and its outcome.
///
/// @param gateway the broker whose gateway the client used, from 0
/// @param ended [Instant#MAX] while the client waits
record Call(int gateway, Api api, Request request, Instant invoked, Instant ended, Reply reply) {
  enum Api {
    GRPC,
    REST
  }

  boolean isAcknowledged() {
    return reply instanceof Reply.Acknowledged;
  }

  boolean mayHaveRun() {
    return !(reply instanceof Reply.Refused || reply instanceof Reply.NotFound);
  }

  /// Whether this call had certainly taken effect when the other one began.
  boolean precedes(Call other) {
    return isAcknowledged() && ended.isBefore(other.invoked);
  }

  @Override
  public String toString() {
    return "%s to %s, gateway %d, %s: %s -> %s"
        .formatted(invoked, ended.equals(Instant.MAX) ? "?" : ended, gateway, api, request, reply);
  }
}
