package io.skep.benchmarks.peers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// Loads a broker and others in turns, and prints how many times as much it carries.
final class Peers {
  private static final List<String> NAMES =
      List.of("operaton", "flowable", "restate", "dbos", "empty");
  private static final List<String> SCENARIOS = List.of("create", "task", "result", "ten-tasks");
  private static final Set<String> FROM_NPM = Set.of("restate", "dbos");

  private static final String HELP =
      """
      Usage: testing/benchmarks/run peers [PEER ...] [SCENARIO ...] [--rounds N] [--seconds N] [--warm-up N] [--waiting N]

      Loads a broker and a peer in turns on this machine, with 64 operations in flight.

        PEER       operaton, flowable: process engines, embedded, with a PostgreSQL of their own
                   restate: a server of durable workflows, with a worker in Node; task and ten-tasks only
                   dbos: a library of durable workflows in Node, with a PostgreSQL; task and ten-tasks only
                   empty: a gRPC server that does no work; not ten-tasks
                   all of them unless told
        SCENARIO   create, task, result, ten-tasks, as of bin/skep bench; all of them unless told
                   lasting: only if named, and only with operaton; the rates are orders per second
        --rounds   How many turns each has (3)
        --seconds  How long a turn takes (4)
        --warm-up  How many seconds each is loaded before the first turn of a scenario (10)
        --waiting  How many orders wait on each side in lasting (100000); they are created before the warm-up

      All keep their history, unless SKEP_BROKER_HISTORY_ENABLED=false switches it off for the broker,
      Operaton and Flowable.

      Needs PostgreSQL's programs, such as of Debian's package postgresql. Restate and DBOS need Linux with
      unshare and ip, npm, and Node 26 or newer, which $NODE may name; they run in a network namespace that
      has only loopback. Data are in a new folder under $TMPDIR or /tmp, which should be on a disk.
      """;

  private final List<String> peers = new ArrayList<>();
  private final List<String> scenarios = new ArrayList<>();
  private final Path home = Path.of(System.getProperty("skep.home"));
  private final boolean history =
      !"false".equalsIgnoreCase(System.getenv("SKEP_BROKER_HISTORY_ENABLED"));
  private int rounds = 3;
  private int seconds = 4;
  private int warmUp = 10;
  private int waiting = 100_000;

  private Peers() {}

  public static void main(String[] arguments) throws IOException {
    if (Arrays.asList(arguments).contains("--help")) {
      System.out.print(HELP);
      return;
    }
    var peers = new Peers();
    try {
      peers.read(arguments);
      for (String peer : peers.peers)
        if (FROM_NPM.contains(peer)) Network.requireOnlyLoopback(peer);
    } catch (IllegalArgumentException | IllegalStateException e) {
      System.err.println(e.getMessage());
      System.err.println("See testing/benchmarks/run peers --help");
      System.exit(2);
    }
    peers.run();
    System.exit(0);
  }

  private void read(String[] arguments) {
    for (int i = 0; i < arguments.length; i++) {
      String word = arguments[i];
      if (NAMES.contains(word)) peers.add(word);
      else if (SCENARIOS.contains(word) || word.equals(Side.LASTING)) scenarios.add(word);
      else if (word.equals("--rounds")) rounds = number(word, arguments, ++i);
      else if (word.equals("--seconds")) seconds = number(word, arguments, ++i);
      else if (word.equals("--warm-up")) warmUp = number(word, arguments, ++i);
      else if (word.equals("--waiting")) waiting = number(word, arguments, ++i, 0, 10_000_000);
      else
        throw new IllegalArgumentException(
            "Expected one of %s, %s, lasting, --rounds, --seconds, --warm-up and --waiting, but got '%s'"
                .formatted(String.join(", ", NAMES), String.join(", ", SCENARIOS), word));
    }
    if (Arrays.asList(arguments).contains("--waiting") && !scenarios.contains(Side.LASTING))
      throw new IllegalArgumentException("Add the scenario lasting to use --waiting");
    if (peers.isEmpty()) peers.addAll(NAMES);
    if (scenarios.isEmpty()) scenarios.addAll(SCENARIOS);
    if (peers.stream().allMatch(peer -> scenariosOf(peer).isEmpty())) {
      throw new IllegalArgumentException(
          "Expected a scenario that one of %s has, but got %s".formatted(peers, scenarios));
    }
    peers.removeIf(peer -> scenariosOf(peer).isEmpty());
  }

  /// Those of the chosen ones that it has.
  private List<String> scenariosOf(String peer) {
    return scenarios.stream().filter(scenario -> has(peer, scenario)).toList();
  }

  private static boolean has(String peer, String scenario) {
    if (scenario.equals(Side.LASTING)) return peer.equals("operaton");
    if (FROM_NPM.contains(peer)) return scenario.equals("task") || scenario.equals("ten-tasks");
    return !peer.equals("empty") || !scenario.equals("ten-tasks");
  }

  private static int number(String option, String[] arguments, int at) {
    return number(option, arguments, at, 1, 99_999);
  }

  private static int number(String option, String[] arguments, int at, int least, int most) {
    String value = at < arguments.length ? arguments[at] : "nothing";
    int number = value.matches("[0-9]{1,9}") ? Integer.parseInt(value) : -1;
    if (number >= least && number <= most) return number;
    throw new IllegalArgumentException(
        "Expected a whole number of %d to %d after %s, but got %s"
            .formatted(least, most, option, value));
  }

  private void run() throws IOException {
    String temporary = System.getenv().getOrDefault("TMPDIR", "/tmp");
    Path folder = Files.createTempDirectory(Path.of(temporary), "skep-peers-");
    // PostgreSQL may run as another user.
    folder.toFile().setExecutable(true, false);
    System.out.printf(
        "%-10s %-9s %12s %12s   %s%n", "peer", "", "Skep /s", "peer /s", "times (least to most)");
    try {
      for (String peer : peers) {
        try (GatewaySide skep = GatewaySide.skep(home, folder.resolve(peer + "-skep"), history);
            Side other = open(peer, folder)) {
          for (String scenario : scenariosOf(peer)) compare(peer, scenario, skep, other);
        }
      }
    } finally {
      delete(folder);
    }
  }

  private Side open(String peer, Path folder) throws IOException {
    return switch (peer) {
      case "empty" -> GatewaySide.empty(folder);
      case "restate" -> NodeSide.restate(home, folder);
      case "dbos" -> NodeSide.dbos(home, folder);
      default -> new EngineSide(peer, folder, history);
    };
  }

  private void compare(String peer, String scenario, GatewaySide skep, Side other)
      throws IOException {
    if (scenario.equals(Side.LASTING)) {
      ((EngineSide) other).fill(waiting);
      skep.fill(waiting);
    }
    skep.perSecond(scenario, warmUp);
    turnOf(other, skep, scenario, warmUp);
    double[] ours = new double[rounds];
    double[] theirs = new double[rounds];
    double[] times = new double[rounds];
    for (int i = 0; i < rounds; i++) {
      ours[i] = skep.perSecond(scenario, seconds);
      theirs[i] = turnOf(other, skep, scenario, seconds);
      times[i] = ours[i] / theirs[i];
    }
    double median = median(times);
    System.out.printf(
        Locale.ROOT,
        "%-10s %-9s %12.0f %12.0f   %.2f (%.2f to %.2f)%n",
        peer,
        scenario,
        median(ours),
        median(theirs),
        median,
        times[0],
        times[rounds - 1]);
  }

  /// Waiting orders leave the broker with work that it does in the background.
  private static double turnOf(Side peer, GatewaySide skep, String scenario, int seconds)
      throws IOException {
    return scenario.equals(Side.LASTING)
        ? skep.pausedDuring(peer, scenario, seconds)
        : peer.perSecond(scenario, seconds);
  }

  /// Sorts them.
  private static double median(double[] values) {
    Arrays.sort(values);
    int middle = values.length / 2;
    return values.length % 2 == 1 ? values[middle] : (values[middle - 1] + values[middle]) / 2;
  }

  private static void delete(Path folder) throws IOException {
    try (var files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
    }
  }
}
