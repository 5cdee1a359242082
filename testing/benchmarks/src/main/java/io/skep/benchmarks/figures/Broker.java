package io.skep.benchmarks.figures;

import io.skep.load.WaitingOrders;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A broker process on the loopback interface, started as users start it.
final class Broker implements AutoCloseable {
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final Duration PATIENCE = Duration.ofMinutes(30);
  private static final Pattern SEGMENT_WRITTEN =
      Pattern.compile("Wrote the segment .*: (\\d+) instances, (\\d+) bytes");

  private static final Pattern BACKUP_OF_FIRST_PARTITION =
      Pattern.compile("(?m)^1 +COMPLETED +[0-9,]+ +([0-9,]+)");

  /// Keeps all ports below the range that the kernel assigns to outgoing connections.
  private static int nextPortOffset = 450;

  /// The orders that the scenario `lasting` has left on this broker, for its next run.
  final WaitingOrders orders = new WaitingOrders(1);

  private final Plan plan;
  private final int portOffset = nextPortOffset++;
  private final Path log;
  private final Path data;
  private final List<String> arguments = new ArrayList<>();
  private @Nullable Process process;
  private boolean isPaused;

  /// @param settings each as `key=value`
  Broker(Plan plan, String... settings) {
    this.plan = plan;
    log = plan.work().resolve(portOffset + ".log");
    data = plan.work().resolve("data-" + portOffset);
    with("zeebe.broker.network.host=127.0.0.1", "zeebe.broker.network.portOffset=" + portOffset);
    with("zeebe.broker.data.directory=" + data);
    with(settings);
  }

  Broker with(String... settings) {
    for (String setting : settings) arguments.add("--" + setting);
    return this;
  }

  /// @param store the name of a directory in the plan's work directory
  Broker withBackups(String store) {
    return with(
        "zeebe.broker.data.backup.store=FILESYSTEM",
        "zeebe.broker.data.backup.filesystem.basePath=" + plan.work().resolve(store));
  }

  /// The address of a port, given by its default number.
  String address(int defaultPort) {
    return "127.0.0.1:" + (defaultPort + 10 * portOffset);
  }

  void launch() throws IOException {
    process = run("broker");
  }

  /// Takes the data directory of a stopped broker away.
  void loseDisk() throws IOException {
    Files.move(data, Files.createTempDirectory(plan.work(), "lost").resolve("data"));
  }

  /// Starts `skep restore` with this broker's settings.
  Process restoreLatest() throws IOException {
    return run("restore", "--to-time=latest");
  }

  private Process run(String... words) throws IOException {
    var command = new ArrayList<>(List.of(plan.skep()));
    command.addAll(List.of(words));
    command.addAll(arguments);
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(Redirect.appendTo(log.toFile()))
        .start();
  }

  /// Returns the seconds from the launch until the broker is ready.
  double start() throws IOException, InterruptedException {
    long begin = System.nanoTime();
    launch();
    awaitReady();
    return (System.nanoTime() - begin) / 1e9;
  }

  void awaitReady() throws IOException, InterruptedException {
    await(9600, "/ready", "");
  }

  /// Waits until a route succeeds with a response that contains a match of the pattern.
  void await(int defaultPort, String path, String regex) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (process().isAlive() && System.nanoTime() - deadline < 0) {
      try {
        if (Pattern.compile(regex).matcher(get(defaultPort, path)).find()) return;
      } catch (IOException _) {
        // It is not listening yet, or has responded with 503.
      }
      Thread.sleep(20);
    }
    throw new IOException("Expected %s to succeed, but it did not. See %s".formatted(path, log));
  }

  String get(int defaultPort, String path) throws IOException, InterruptedException {
    return send(request(defaultPort, path).build());
  }

  String post(String path, String json) throws IOException, InterruptedException {
    return post(path, "application/json", json);
  }

  String post(String path, String type, String body) throws IOException, InterruptedException {
    return send(
        request(8080, path)
            .header("Content-Type", type)
            .POST(BodyPublishers.ofString(body))
            .build());
  }

  private HttpRequest.Builder request(int defaultPort, String path) {
    return HttpRequest.newBuilder(URI.create("http://" + address(defaultPort) + path))
        .timeout(PATIENCE);
  }

  private static String send(HttpRequest request) throws IOException, InterruptedException {
    var response = HTTP.send(request, BodyHandlers.ofString());
    if (response.statusCode() / 100 == 2) return response.body();
    throw new IOException(
        "Expected %s to succeed, but got %d: %s"
            .formatted(request.uri(), response.statusCode(), response.body()));
  }

  /// Waits until the history has caught up, as every search does, and returns the seconds it took.
  double awaitHistory() throws IOException, InterruptedException {
    long begin = System.nanoTime();
    post("/v2/incidents/search", "{}");
    return (System.nanoTime() - begin) / 1e9;
  }

  /// Runs a command of the CLI against this broker, and returns what it printed.
  String cli(String... command) throws IOException, InterruptedException {
    var words = new ArrayList<>(List.of(plan.skep()));
    words.addAll(List.of(command));
    var builder = new ProcessBuilder(words).redirectErrorStream(true);
    builder.environment().put("SKEP_ADDRESS", "http://" + address(8080));
    builder.environment().put("SKEP_MONITORING_ADDRESS", "http://" + address(9600));
    Process cli = builder.start();
    String output;
    try (var reader = cli.inputReader()) {
      output = reader.readAllAsString();
    }
    if (cli.waitFor() == 0) return output;
    throw new IOException("Expected %s to succeed, but it printed: %s".formatted(words, output));
  }

  /// Takes a backup, and returns the bytes that the store did not have yet for partition 1.
  long backUp(int id) throws IOException, InterruptedException {
    String output = cli("backup", "create", String.valueOf(id));
    var partition = BACKUP_OF_FIRST_PARTITION.matcher(output);
    if (!partition.find()) throw new IOException("Expected a completed backup, but got " + output);
    return Long.parseLong(partition.group(1).replace(",", ""));
  }

  double cpuSeconds() {
    return process().info().totalCpuDuration().orElseThrow().toMillis() / 1e3;
  }

  /// The part of [#cpuSeconds] that the JVM's current compiler threads have used.
  double compilerSeconds() throws IOException {
    long nanos = 0;
    try (var threads = Files.newDirectoryStream(Path.of("/proc/" + process().pid() + "/task"))) {
      for (Path thread : threads) {
        try {
          if (Files.readString(thread.resolve("comm")).contains("Compiler"))
            nanos += Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ", 2)[0]);
        } catch (IOException _) {
          // The thread has ended.
        }
      }
    }
    return nanos / 1e9;
  }

  /// The bytes that the process has written to files and sockets.
  long writtenBytes() throws IOException {
    return io("wchar");
  }

  /// The bytes that all processes have written to the device with the data directory. Without such
  /// a device, as in some containers, this is the process's own `write_bytes`. That can be far too
  /// high, because it counts a whole large folio of the page cache for each small synced write.
  long diskBytes() throws IOException {
    long device = (long) Files.getAttribute(plan.work(), "unix:dev");
    long major = (device >> 8) & 0xfff;
    long minor = (device & 0xff) | ((device >> 12) & 0xfff00);
    Path counters = Path.of("/sys/dev/block/%d:%d/stat".formatted(major, minor));
    if (!Files.exists(counters)) return io("write_bytes");
    return 512 * Long.parseLong(Files.readString(counters).strip().split(" +", -1)[6]);
  }

  private long io(String counter) throws IOException {
    return Long.parseLong(
        Files.readString(Path.of("/proc/" + process().pid() + "/io"))
            .replaceAll("(?s).*\\b" + counter + ": (\\d+).*", "$1"));
  }

  /// The size of the segments that the history has written so far, divided by their process
  /// instances; empty if it has written none.
  OptionalDouble segmentBytesPerInstance() throws IOException {
    long instances = 0;
    long bytes = 0;
    for (var line = SEGMENT_WRITTEN.matcher(Files.readString(log)); line.find(); ) {
      instances += Long.parseLong(line.group(1));
      bytes += Long.parseLong(line.group(2));
    }
    return instances == 0 ? OptionalDouble.empty() : OptionalDouble.of((double) bytes / instances);
  }

  /// Freezes the process, and waits until what it has written is on disk. Its background work then
  /// takes neither CPU nor disk from other brokers, and continues after [#resume]. Not for a
  /// cluster: Ratis closes its replicas after a pause of a minute.
  void pause() throws IOException, InterruptedException {
    shell("kill -STOP " + process().pid() + " && sync");
    isPaused = true;
  }

  /// Undoes [#pause], and returns whether the broker was paused.
  boolean resume() throws IOException, InterruptedException {
    if (!isPaused) return false;
    shell("kill -CONT " + process().pid());
    isPaused = false;
    return true;
  }

  private static void shell(String command) throws IOException, InterruptedException {
    if (new ProcessBuilder("sh", "-c", command).inheritIO().start().waitFor() != 0)
      throw new IOException("Expected '%s' to succeed, but it failed".formatted(command));
  }

  double residentMebibytes() throws IOException {
    for (String line : Files.readAllLines(Path.of("/proc/" + process().pid() + "/status")))
      if (line.startsWith("VmRSS:")) return Long.parseLong(line.replaceAll("\\D", "")) / 1024.0;
    throw new IOException("Expected VmRSS in the status of process " + process().pid());
  }

  /// Shuts the broker down normally.
  void stop() throws InterruptedException {
    process().destroy();
    process().waitFor();
  }

  /// Ends the broker as `kill -9` does.
  void kill() {
    if (process != null) process.destroyForcibly().onExit().join();
  }

  @Override
  public void close() {
    kill();
  }

  private Process process() {
    return Objects.requireNonNull(process, "Expected a broker that has been launched");
  }
}
