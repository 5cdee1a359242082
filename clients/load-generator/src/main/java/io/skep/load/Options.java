package io.skep.load;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;

/// What was asked for.
///
/// @param rest the REST API, if the run completes user tasks or searches; else `null`
/// @param waiting how many orders wait in the scenario `lasting`; else 0
/// @param searchers how many people search in the scenario `lasting`; else 0
/// @param processPrefix what ids of processes and types of jobs begin with
/// @param certificates of authorities, PEM; `null` for those that the JDK trusts
/// @param json file for the figures, or `null`
/// @param plot file for the picture, or `null`
record Options(
    Scenario scenario,
    Target target,
    Target rest,
    Pace pace,
    Duration warmUp,
    Duration duration,
    boolean streaming,
    int variablesBytes,
    int waiting,
    int searchers,
    String processPrefix,
    Path json,
    Path plot) {

  /// What carries the calls.
  enum Protocol {
    GRPC,
    REST;

    String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// Where the gateway is and how it is spoken to.
  ///
  /// @param user `NAME:PASSWORD`, or `null` if nobody has to say who they are
  /// @param sendsKeys whether each command has an idempotency key of its own
  record Target(
      Protocol protocol,
      String host,
      int port,
      int connections,
      boolean tls,
      Path certificates,
      String user,
      boolean sendsKeys) {
    String address() {
      return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
  }

  /// When operations start.
  sealed interface Pace {
    /// At most this many operations are under way.
    int inFlight();

    /// One starts when another ends: the most that can be carried.
    record Closed(int inFlight) implements Pace {}

    /// They start by the clock, whatever became of the earlier ones.
    ///
    /// @param perSecond operations
    record Open(double perSecond, int inFlight) implements Pace {}
  }

  static final int DEFAULT_IN_FLIGHT = 64;
  static final int DEFAULT_OPEN_IN_FLIGHT = 4096;
  static final int DEFAULT_REST_CONNECTIONS = 100;
  static final int DEFAULT_WAITING = 100_000;

  /// Options that make no sense. The message says what was expected.
  static final class UsageException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    UsageException(String message) {
      super(message);
    }
  }
}
