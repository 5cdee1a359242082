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

  static final String HELP =
      """
      Usage: skep bench [OPTION VALUE ...]

      Runs a load test against a gateway that supports the Zeebe protocol. Defaults are in parentheses.

        --scenario NAME       create     create an instance that waits at a task without a worker;
                                         the instances remain active
                              task       create an instance, activate its job, complete it (the default);
                                         latency is from the creation to the job's completion
                              result     create an instance with a FEEL condition and await its result
                              ten-tasks  like task, with ten tasks in sequence
                              realistic  an order of 11 KB: a decision, a call activity, five service
                                         tasks in a multi-instance, a message, a timer that does not
                                         fire, a user task
                              lasting    orders of 4 KB that wait, and continue in random order: three
                                         jobs, a user task, two messages, a timer that does not fire.
                                         An operation is one of an order's three steps: its creation or
                                         a message, and the job that follows. So --rate 300 is 100
                                         orders per second
        --waiting N           For 'lasting': orders that wait (100000). They are created before the
                              warm-up, and remain active after the run. With 0, each order continues
                              at once
        --searchers N         For 'lasting': people who each search through REST about once a second (0)
        --protocol grpc|rest  API to use (grpc)
        --address HOST:PORT   Gateway address (127.0.0.1:26500; for REST 127.0.0.1:8080)
        --rest-address HOST:PORT
                              REST API address for the user task of 'realistic' and for --searchers.
                              Only over gRPC, where --address requires it (127.0.0.1:8080)
        --duration DURATION   Measurement time (20s)
        --warm-up DURATION    Warm-up time before the measurement (10s)
        --in-flight N         Concurrent operations (64); with --rate, their maximum (4096)
        --rate N              Start N operations per second. Latency is measured from when an operation
                              was scheduled, even if it started later. Without --rate, an operation
                              starts when another ends
        --jobs poll|stream    How the worker gets its jobs (poll); REST has no streams
        --variables-bytes N   Size of the variables of each instance (100; 11264 for 'realistic';
                              4096 for 'lasting')
        --connections N       Connections to the gateway (1); for REST, the maximum for commands (100)
        --process ID          Prefix of process IDs and job types (skep-bench). Concurrent runs need
                              different prefixes, or they activate each other's jobs
        --idempotency-keys    Send a new idempotency key with each command (Skep only)
        --tls                 Use TLS
        --ca FILE             Use TLS and trust the certificate authorities in this PEM file
        --json FILE           Write all results, including those of each second
        --plot FILE.svg       Plot throughput and latency over time
        --help, -h            Show this help

      Credentials are read from CAMUNDA_BASIC_AUTH_USERNAME and CAMUNDA_BASIC_AUTH_PASSWORD.

      A request rejected with RESOURCE_EXHAUSTED is not a failure: it is retried, and the delay counts toward
      its latency. The exit code is 0 if all operations succeeded, 1 if any failed or the gateway is
      unreachable, and 2 if the options are invalid.
      """;

  /// Options that make no sense. The message says what was expected.
  static final class UsageException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    UsageException(String message) {
      super(message);
    }
  }
}
