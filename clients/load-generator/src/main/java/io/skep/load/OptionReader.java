package io.skep.load;

import io.skep.load.Options.Pace;
import io.skep.load.Options.Protocol;
import io.skep.load.Options.Target;
import io.skep.load.Options.UsageException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/// Reads options: `--name value` or `--name=value`.
final class OptionReader {
  private static final List<String> NAMES =
      List.of(
          "--scenario",
          "--protocol",
          "--address",
          "--waiting",
          "--searchers",
          "--rest-address",
          "--duration",
          "--warm-up",
          "--in-flight",
          "--rate",
          "--jobs",
          "--variables-bytes",
          "--connections",
          "--process",
          "--idempotency-keys",
          "--tls",
          "--ca",
          "--json",
          "--plot",
          "--help");
  private static final List<String> FLAGS = List.of("--tls", "--idempotency-keys");
  private static final int MAX_VARIABLES_BYTES = 3 * 1024 * 1024;
  private static final int MAX_WAITING = 10_000_000;
  private static final int MAX_SEARCHERS = Options.DEFAULT_REST_CONNECTIONS;
  private static final int DAY_SECONDS = 86_400;

  private final Map<String, String> given = new LinkedHashMap<>();

  private final Map<String, String> environment;

  private OptionReader(Map<String, String> environment) {
    this.environment = environment;
  }

  /// @throws UsageException if they make no sense
  static Options read(List<String> arguments, Map<String, String> environment) {
    var reader = new OptionReader(environment);
    reader.split(arguments);
    return reader.options();
  }

  private void split(List<String> arguments) {
    for (int i = 0; i < arguments.size(); i++) {
      String argument = arguments.get(i);
      int equals = argument.indexOf('=');
      String name = equals < 0 ? argument : argument.substring(0, equals);
      if (!NAMES.contains(name)) {
        throw new UsageException(
            "Use one of %s, not '%s'".formatted(String.join(", ", NAMES), name));
      }
      String value;
      if (equals >= 0) {
        value = argument.substring(equals + 1);
      } else if (FLAGS.contains(name)) {
        value = "true";
      } else if (++i < arguments.size()) {
        value = arguments.get(i);
      } else {
        throw new UsageException("Add a value after %s".formatted(argument));
      }
      if (given.put(name, value) != null) {
        throw new UsageException("Use %s only once".formatted(name));
      }
    }
  }

  private Options options() {
    Scenario scenario = scenario();
    boolean streaming = choice("--jobs", "poll", "stream").equals("stream");
    if (given.containsKey("--jobs") && scenario.tasks() == 0) {
      throw new UsageException(
          "Use --jobs with a scenario that has a worker, not " + scenario.text());
    }
    var protocol = Protocol.valueOf(choice("--protocol", "grpc", "rest").toUpperCase(Locale.ROOT));
    if (streaming && protocol == Protocol.REST) {
      throw new UsageException("Use --jobs poll with --protocol rest. Only gRPC can stream");
    }
    int connections =
        number(
            "--connections",
            protocol == Protocol.REST ? Options.DEFAULT_REST_CONNECTIONS : 1,
            1,
            1_000);
    Target target = target(protocol, "--address", connections);
    int waiting = numberForLasting(scenario, "--waiting", Options.DEFAULT_WAITING, MAX_WAITING);
    int searchers = numberForLasting(scenario, "--searchers", 0, MAX_SEARCHERS);
    return new Options(
        scenario,
        target,
        rest(scenario, searchers, target),
        pace(),
        duration("--warm-up", 10, 0),
        duration("--duration", 20, 1),
        streaming,
        number("--variables-bytes", usualBytes(scenario), 0, MAX_VARIABLES_BYTES),
        waiting,
        searchers,
        process(),
        file("--json"),
        file("--plot"));
  }

  private static int usualBytes(Scenario scenario) {
    return switch (scenario) {
      case CREATE, TASK, RESULT, TEN_TASKS -> 100;
      case REALISTIC -> Orders.USUAL_BYTES;
      case LASTING -> LastingOrder.USUAL_BYTES;
    };
  }

  /// Reads an option of the scenario `lasting`. It is 0 for the other scenarios.
  private int numberForLasting(Scenario scenario, String name, int whenAbsent, int most) {
    if (scenario == Scenario.LASTING) return number(name, whenAbsent, 0, most);
    if (!given.containsKey(name)) return 0;
    throw new UsageException(
        "Use %s with --scenario lasting, not %s".formatted(name, scenario.text()));
  }

  /// Reads whole seconds: `90s`, `1h30m` or `PT2M` as the client commands do, or a plain number.
  private Duration duration(String name, int usualSeconds, int leastSeconds) {
    String text = given.getOrDefault(name, "");
    if (!text.matches("(?s).*\\p{L}.*"))
      return Duration.ofSeconds(number(name, usualSeconds, leastSeconds, DAY_SECONDS));
    String iso =
        text.startsWith("P") ? text : text.replaceFirst("^(\\d+d)?", "P$1T").replaceFirst("T$", "");
    try {
      Duration duration = Duration.parse(iso);
      long seconds = duration.toSeconds();
      if (duration.toNanosPart() == 0 && seconds >= leastSeconds && seconds <= DAY_SECONDS)
        return duration;
    } catch (DateTimeParseException _) {
      // Reported below.
    }
    throw new UsageException(
        "Use whole seconds from %ds to 1d for %s, such as 30s or 5m, not '%s'"
            .formatted(leastSeconds, name, text));
  }

  private Scenario scenario() {
    String[] names = Arrays.stream(Scenario.values()).map(Scenario::text).toArray(String[]::new);
    String name = given.containsKey("--scenario") ? choice("--scenario", names) : "task";
    return Scenario.valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'));
  }

  private Target rest(Scenario scenario, int searchers, Target target) {
    boolean isNeeded = scenario == Scenario.REALISTIC || searchers > 0;
    // So that a script can vary --searchers down to 0.
    boolean isAllowed = isNeeded || scenario == Scenario.LASTING;
    boolean isApart = isAllowed && target.protocol() == Protocol.GRPC;
    boolean isGiven = given.containsKey("--rest-address");
    if (isGiven && !isApart) {
      throw new UsageException(
          "Use --address for %s over %s. --rest-address is only for the realistic and lasting scenarios over grpc"
              .formatted(scenario.text(), target.protocol().text()));
    }
    if (!isNeeded) return null;
    if (!isApart) return target;
    // At the usual port there may be another server, with tasks of the same keys.
    if (!isGiven && given.containsKey("--address")) {
      throw new UsageException(
          "Add --rest-address to --address, because gRPC cannot "
              + (searchers > 0 ? "search" : "complete the user task of the realistic scenario"));
    }
    return target(Protocol.REST, "--rest-address", Options.DEFAULT_REST_CONNECTIONS);
  }

  private Target target(Protocol protocol, String option, int connections) {
    String usual = protocol == Protocol.REST ? "127.0.0.1:8080" : "127.0.0.1:26500";
    String address = given.getOrDefault(option, usual);
    int colon = address.lastIndexOf(':');
    String host = colon < 0 ? "" : address.substring(0, colon);
    if (host.startsWith("[") && host.endsWith("]")) host = host.substring(1, host.length() - 1);
    if (host.isEmpty() || host.contains("/")) {
      throw new UsageException(
          "Use %s as HOST:PORT, such as %s, not '%s'".formatted(option, usual, address));
    }
    int port = number(option, "a port", address.substring(colon + 1), 1, 65_535);
    boolean tls = flag("--tls");
    Path ca = file("--ca");
    if (ca != null && !Files.isReadable(ca)) {
      throw new UsageException("Cannot read the PEM file %s of --ca".formatted(ca));
    }
    return new Target(
        protocol,
        host,
        port,
        connections,
        ca != null || tls,
        ca,
        user(),
        flag("--idempotency-keys"));
  }

  private boolean flag(String name) {
    String value = given.getOrDefault(name, "false");
    if (!value.equals("true") && !value.equals("false")) {
      throw new UsageException("Use %s alone, without '%s'".formatted(name, value));
    }
    return value.equals("true");
  }

  private String user() {
    String name = environment.getOrDefault("CAMUNDA_BASIC_AUTH_USERNAME", "");
    return name.isEmpty()
        ? null
        : name + ":" + environment.getOrDefault("CAMUNDA_BASIC_AUTH_PASSWORD", "");
  }

  private Pace pace() {
    String rate = given.get("--rate");
    if (rate == null) {
      return new Pace.Closed(number("--in-flight", Options.DEFAULT_IN_FLIGHT, 1, 100_000));
    }
    double perSecond;
    try {
      perSecond = Double.parseDouble(rate);
    } catch (NumberFormatException _) {
      perSecond = Double.NaN;
    }
    if (!(perSecond >= 0.01 && perSecond <= 1_000_000)) {
      throw new UsageException(
          "Use operations per second, 0.01 to 1000000, for --rate, not '%s'".formatted(rate));
    }
    return new Pace.Open(
        perSecond, number("--in-flight", Options.DEFAULT_OPEN_IN_FLIGHT, 1, 100_000));
  }

  private String process() {
    String id = given.getOrDefault("--process", "skep-bench");
    // It becomes a part of an XML id.
    if (!id.matches("[A-Za-z_][A-Za-z0-9_.-]{0,99}")) {
      throw new UsageException(
          "Use letters, digits, '_', '.' or '-', a letter first, for --process, not '%s'"
              .formatted(id));
    }
    return id;
  }

  private Path file(String name) {
    String value = given.get(name);
    if (value == null) return null;
    if (value.isBlank()) {
      throw new UsageException("Add a file for %s".formatted(name));
    }
    return Path.of(value);
  }

  /// The first choice is the default.
  private String choice(String name, String... choices) {
    String value = given.getOrDefault(name, choices[0]);
    if (!List.of(choices).contains(value)) {
      throw new UsageException(
          "Use %s for %s, not '%s'"
              .formatted(Arrays.stream(choices).collect(Collectors.joining(" or ")), name, value));
    }
    return value;
  }

  private int number(String name, int whenAbsent, int least, int most) {
    String value = given.get(name);
    return value == null ? whenAbsent : number(name, "a number", value, least, most);
  }

  private static int number(String name, String what, String value, int least, int most) {
    try {
      int number = Integer.parseInt(value);
      if (number >= least && number <= most) return number;
    } catch (NumberFormatException _) {
      // Told below.
    }
    throw new UsageException(
        "Use %s from %d to %d for %s, not '%s'".formatted(what, least, most, name, value));
  }
}
