package io.skep.http;

import java.time.Duration;

/// The limits that a server sets for its clients.
///
/// @param connections more are closed at once
/// @param lineBytes of a request's first line
/// @param headerBytes of a request's headers together
/// @param body of one request
/// @param allBodyBytes of all requests that are in hand
/// @param idle how long a connection may be without a request; above 0
/// @param grace how long a head may take from its first byte, and how far a body may fall behind
///   [#LEAST_BYTES_PER_SECOND]; above 0
public record ServerLimits(
    int connections,
    int lineBytes,
    int headerBytes,
    BodyLimit body,
    long allBodyBytes,
    Duration idle,
    Duration grace) {

  /// The slowest line over which a body of any size arrives.
  public static final int LEAST_BYTES_PER_SECOND = 4096;

  public ServerLimits {
    if (!idle.isPositive() || !grace.isPositive()) {
      throw new IllegalArgumentException(
          "Expected timeouts above 0, but they are %s and %s".formatted(idle, grace));
    }
  }
}
