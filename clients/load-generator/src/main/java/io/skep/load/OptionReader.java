package io.skep.load;

import io.skep.api.DurationText;
import io.skep.load.Options.Pace;
import io.skep.load.Options.Protocol;
import io.skep.load.Options.Target;
import io.skep.load.Options.UsageException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// The options of `skep bench`. One that is `null` is absent, and its default depends on others.
@Command(
    name = "skep bench",
    customSynopsis = "skep bench [OPTION VALUE ...]",
    description =
        "%nRuns a load test against a gateway that supports the Zeebe protocol. Defaults are in parentheses.%n",
    footer = {
      "%nCredentials are read from CAMUNDA_BASIC_AUTH_USERNAME and CAMUNDA_BASIC_AUTH_PASSWORD.",
      "%nA request rejected with RESOURCE_EXHAUSTED is not a failure: it is retried, and the delay counts toward its latency. The exit code is 0 if all operations succeeded, 1 if any failed or the gateway is unreachable, and 2 if the options are invalid."
    },
    sortOptions = false,
    usageHelpWidth = 100)
final class OptionReader {
  private static final int MAX_VARIABLES_BYTES = 3 * 1024 * 1024;
  private static final int MAX_WAITING = 10_000_000;
  private static final int MAX_SEARCHERS = Options.DEFAULT_REST_CONNECTIONS;
  private static final int DAY_SECONDS = 86_400;

  @Option(
      names = "--scenario",
      paramLabel = "NAME",
      description = {
        "create: create an instance that waits at a task without a worker; the instances remain active",
        "task: create an instance, activate its job, complete it (the default); latency is from the creation to the job's completion",
        "result: create an instance with a FEEL condition and await its result",
        "ten-tasks: like task, with ten tasks in sequence",
        "realistic: an order of 11 KB: a decision, a call activity, five service tasks in a multi-instance, a message, a timer that does not fire, a user task",
        "lasting: orders of 4 KB that wait, and continue in random order: three jobs, a user task, two messages, a timer that does not fire. An operation is one of an order's three steps: its creation or a message, and the job that follows. So --rate 300 is 100 orders per second"
      })
  private String scenarioName = "task";

  @Option(
      names = "--waiting",
      paramLabel = "N",
      description =
          "For 'lasting': orders that wait (100000). They are created before the warm-up, and remain active after the run. With 0, each order continues at once")
  private Integer waitingOrders;

  @Option(
      names = "--searchers",
      paramLabel = "N",
      description = "For 'lasting': people who each search through REST about once a second (0)")
  private Integer searcherCount;

  @Option(names = "--protocol", paramLabel = "grpc|rest", description = "API to use (grpc)")
  private String protocolName = "grpc";

  @Option(
      names = "--address",
      paramLabel = "HOST:PORT",
      description = "Gateway address (127.0.0.1:26500; for REST 127.0.0.1:8080)")
  private String address;

  @Option(
      names = "--rest-address",
      paramLabel = "HOST:PORT",
      description =
          "REST API address for the user task of 'realistic' and for --searchers. Only over gRPC, where --address requires it (127.0.0.1:8080)")
  private String restAddress;

  @Option(names = "--duration", paramLabel = "DURATION", description = "Measurement time (20s)")
  private String duration = "20s";

  @Option(
      names = "--warm-up",
      paramLabel = "DURATION",
      description = "Warm-up time before the measurement (10s)")
  private String warmUp = "10s";

  @Option(
      names = "--in-flight",
      paramLabel = "N",
      description = "Concurrent operations (64); with --rate, their maximum (4096)")
  private Integer inFlight;

  @Option(
      names = "--rate",
      paramLabel = "N",
      description =
          "Start N operations per second. Latency is measured from when an operation was scheduled, even if it started later. Without --rate, an operation starts when another ends")
  private Double rate;

  @Option(
      names = "--jobs",
      paramLabel = "poll|stream",
      description = "How the worker gets its jobs (poll); REST has no streams")
  private String jobs;

  @Option(
      names = "--variables-bytes",
      paramLabel = "N",
      description =
          "Size of the variables of each instance (100; 11264 for 'realistic'; 4096 for 'lasting')")
  private Integer variablesBytes;

  @Option(
      names = "--connections",
      paramLabel = "N",
      description = "Connections to the gateway (1); for REST, the maximum for commands (100)")
  private Integer connectionCount;

  @Option(
      names = "--process",
      paramLabel = "ID",
      description =
          "Prefix of process IDs and job types (skep-bench). Concurrent runs need different prefixes, or they activate each other's jobs")
  private String process = "skep-bench";

  @Option(
      names = "--idempotency-keys",
      description = "Send a new idempotency key with each command (Skep only)")
  private boolean idempotencyKeys;

  @Option(names = "--tls", description = "Use TLS")
  private boolean tls;

  @Option(
      names = "--ca",
      paramLabel = "FILE",
      description = "Use TLS and trust the certificate authorities in this PEM file")
  private Path ca;

  @Option(
      names = "--json",
      paramLabel = "FILE",
      description = "Write all results, including those of each second")
  private Path json;

  @Option(
      names = "--plot",
      paramLabel = "FILE.svg",
      description = "Plot throughput and latency over time")
  private Path plot;

  @Option(
      names = {"--help", "-h"},
      usageHelp = true,
      description = "Show this help")
  private boolean help;

  private final Map<String, String> environment;

  private OptionReader(Map<String, String> environment) {
    this.environment = environment;
  }

  /// @throws UsageException if they make no sense
  static Options read(List<String> arguments, Map<String, String> environment) {
    var reader = new OptionReader(environment);
    try {
      new CommandLine(reader).setExpandAtFiles(false).parseArgs(arguments.toArray(String[]::new));
    } catch (ParameterException e) {
      throw new UsageException(e.getMessage());
    }
    return reader.options();
  }

  static String help() {
    return new CommandLine(new OptionReader(Map.of())).getUsageMessage(Ansi.OFF);
  }

  private Options options() {
    Scenario scenario = scenario();
    boolean streaming = jobs != null && choice("--jobs", jobs, "poll", "stream").equals("stream");
    if (jobs != null && scenario.tasks() == 0) {
      throw new UsageException(
          "Use --jobs with a scenario that has a worker, not " + scenario.text());
    }
    var protocol =
        Protocol.valueOf(
            choice("--protocol", protocolName, "grpc", "rest").toUpperCase(Locale.ROOT));
    if (streaming && protocol == Protocol.REST) {
      throw new UsageException("Use --jobs poll with --protocol rest. Only gRPC can stream");
    }
    int usualConnections = protocol == Protocol.REST ? Options.DEFAULT_REST_CONNECTIONS : 1;
    int connections = number("--connections", connectionCount, usualConnections, 1, 1_000);
    Target target = target(protocol, "--address", address, connections);
    int waiting =
        numberForLasting(
            scenario, "--waiting", waitingOrders, Options.DEFAULT_WAITING, MAX_WAITING);
    int searchers = numberForLasting(scenario, "--searchers", searcherCount, 0, MAX_SEARCHERS);
    return new Options(
        scenario,
        target,
        rest(scenario, searchers, target),
        pace(),
        duration("--warm-up", warmUp, 0),
        duration("--duration", duration, 1),
        streaming,
        number("--variables-bytes", variablesBytes, usualBytes(scenario), 0, MAX_VARIABLES_BYTES),
        waiting,
        searchers,
        process(),
        file("--json", json),
        file("--plot", plot));
  }

  private static int usualBytes(Scenario scenario) {
    return switch (scenario) {
      case CREATE, TASK, RESULT, TEN_TASKS -> 100;
      case REALISTIC -> Orders.USUAL_BYTES;
      case LASTING -> LastingOrder.USUAL_BYTES;
    };
  }

  /// Reads an option of the scenario `lasting`. It is 0 for the other scenarios.
  private static int numberForLasting(
      Scenario scenario, String name, Integer value, int whenAbsent, int most) {
    if (scenario == Scenario.LASTING) return number(name, value, whenAbsent, 0, most);
    if (value == null) return 0;
    throw new UsageException(
        "Use %s with --scenario lasting, not %s".formatted(name, scenario.text()));
  }

  /// Reads whole seconds. A plain number counts seconds.
  private static Duration duration(String name, String text, int leastSeconds) {
    try {
      Duration duration = DurationText.parse(text.matches("\\d+") ? text + "s" : text);
      long seconds = duration.toSeconds();
      if (duration.toNanosPart() == 0 && seconds >= leastSeconds && seconds <= DAY_SECONDS)
        return duration;
    } catch (IllegalArgumentException _) {
      // Reported below.
    }
    throw new UsageException(
        "Use whole seconds from %ds to 1d for %s, such as 30s or 5m, not '%s'"
            .formatted(leastSeconds, name, text));
  }

  private Scenario scenario() {
    String[] names = Arrays.stream(Scenario.values()).map(Scenario::text).toArray(String[]::new);
    String name = choice("--scenario", scenarioName, names);
    return Scenario.valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'));
  }

  private Target rest(Scenario scenario, int searchers, Target target) {
    boolean isNeeded = scenario == Scenario.REALISTIC || searchers > 0;
    // So that a script can vary --searchers down to 0.
    boolean isAllowed = isNeeded || scenario == Scenario.LASTING;
    boolean isApart = isAllowed && target.protocol() == Protocol.GRPC;
    boolean isGiven = restAddress != null;
    if (isGiven && !isApart) {
      throw new UsageException(
          "Use --address for %s over %s. --rest-address is only for the realistic and lasting scenarios over grpc"
              .formatted(scenario.text(), target.protocol().text()));
    }
    if (!isNeeded) return null;
    if (!isApart) return target;
    // At the usual port there may be another server, with tasks of the same keys.
    if (!isGiven && address != null) {
      throw new UsageException(
          "Add --rest-address to --address, because gRPC cannot "
              + (searchers > 0 ? "search" : "complete the user task of the realistic scenario"));
    }
    return target(Protocol.REST, "--rest-address", restAddress, Options.DEFAULT_REST_CONNECTIONS);
  }

  private Target target(Protocol protocol, String option, String given, int connections) {
    String usual = protocol == Protocol.REST ? "127.0.0.1:8080" : "127.0.0.1:26500";
    String address = given == null ? usual : given;
    int colon = address.lastIndexOf(':');
    String host = colon < 0 ? "" : address.substring(0, colon);
    if (host.startsWith("[") && host.endsWith("]")) host = host.substring(1, host.length() - 1);
    if (host.isEmpty() || host.contains("/")) {
      throw new UsageException(
          "Use %s as HOST:PORT, such as %s, not '%s'".formatted(option, usual, address));
    }
    int port = port(option, address.substring(colon + 1));
    if (file("--ca", ca) != null && !Files.isReadable(ca)) {
      throw new UsageException("Cannot read the PEM file %s of --ca".formatted(ca));
    }
    return new Target(
        protocol, host, port, connections, ca != null || tls, ca, user(), idempotencyKeys);
  }

  private static int port(String option, String text) {
    int port = text.matches("\\d{1,5}") ? Integer.parseInt(text) : 0;
    if (port >= 1 && port <= 65_535) return port;
    throw new UsageException("Use a port from 1 to 65535 for %s, not '%s'".formatted(option, text));
  }

  private String user() {
    String name = environment.getOrDefault("CAMUNDA_BASIC_AUTH_USERNAME", "");
    return name.isEmpty()
        ? null
        : name + ":" + environment.getOrDefault("CAMUNDA_BASIC_AUTH_PASSWORD", "");
  }

  private Pace pace() {
    int usual = rate == null ? Options.DEFAULT_IN_FLIGHT : Options.DEFAULT_OPEN_IN_FLIGHT;
    int most = number("--in-flight", inFlight, usual, 1, 100_000);
    if (rate == null) return new Pace.Closed(most);
    if (rate >= 0.01 && rate <= 1_000_000) return new Pace.Open(rate, most);
    throw new UsageException(
        "Use operations per second, 0.01 to 1000000, for --rate, not '%s'".formatted(rate));
  }

  private String process() {
    // It becomes a part of an XML id.
    if (!process.matches("[A-Za-z_][A-Za-z0-9_.-]{0,99}")) {
      throw new UsageException(
          "Use letters, digits, '_', '.' or '-', a letter first, for --process, not '%s'"
              .formatted(process));
    }
    return process;
  }

  private static Path file(String name, Path file) {
    if (file != null && file.toString().isBlank()) {
      throw new UsageException("Add a file for %s".formatted(name));
    }
    return file;
  }

  private static String choice(String name, String value, String... choices) {
    if (List.of(choices).contains(value)) return value;
    throw new UsageException(
        "Use %s for %s, not '%s'".formatted(String.join(" or ", choices), name, value));
  }

  private static int number(String name, Integer value, int whenAbsent, int least, int most) {
    if (value == null) return whenAbsent;
    if (value >= least && value <= most) return value;
    throw new UsageException(
        "Use a number from %d to %d for %s, not '%d'".formatted(least, most, name, value));
  }
}
