package io.skep.harness;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.camunda.zeebe.client.ZeebeClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/// A broker or gateway as its users have it: `bin/skep` with a jar, on loopback.
public final class SkepProcess implements AutoCloseable {
  // Starts Skep itself: other tests start it through this class.

  private static final Path HOME = Path.of(System.getProperty("skep.home", "../..")).normalize();

  /// A process with a Java agent has no startup cache, and can take a minute on a busy machine.
  private static final Duration READY_WITHIN = Duration.ofSeconds(120);

  private static final String COMPILER = System.getProperty("skep.compiler", "");
  private static final String CHEAP_HASHES = " -Dskep.test.passwordHashIterations=1000";
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  /// How many processes this JVM is waiting for in [#awaitReady].
  private static final AtomicInteger STARTING = new AtomicInteger();

  public final Ports ports;
  public final Path directory;
  private final List<String> command = new ArrayList<>();
  private final Map<String, String> environment = new TreeMap<>();
  private String host = "127.0.0.1";
  private List<String> launcher = List.of();
  private Duration readyWithin = READY_WITHIN;
  private Process process;
  private String javaOptions = COMPILER + CHEAP_HASHES;
  private Duration requestTimeout = Duration.ofSeconds(10);

  private SkepProcess(Ports ports, Path directory, String... arguments) {
    this.ports = ports;
    this.directory = directory;
    command.add("");
    command.addAll(List.of(arguments));
    of(HOME);
  }

  /// From the next start on it is this build of Skep.
  ///
  /// @param home has `bin` and `lib`, or is a checkout that was built
  public SkepProcess of(Path home) {
    command.set(0, home.resolve("bin/skep").toAbsolutePath().toString());
    return this;
  }

  /// A broker with a gateway in it, not started yet.
  ///
  /// @param directory working directory, which gets the data and the log
  public static SkepProcess broker(Path directory) {
    var ports = Ports.free();
    return new SkepProcess(ports, directory, "broker")
        .with("ZEEBE_BROKER_DATA_DIRECTORY", directory.resolve("data").toAbsolutePath())
        .with("ZEEBE_BROKER_NETWORK_HOST", "127.0.0.1")
        .with("ZEEBE_BROKER_GATEWAY_NETWORK_PORT", ports.gateway())
        .with("ZEEBE_BROKER_NETWORK_COMMANDAPI_PORT", ports.command())
        .with("ZEEBE_BROKER_NETWORK_INTERNALAPI_PORT", ports.internal())
        .with("ZEEBE_BROKER_NETWORK_MONITORINGAPI_PORT", ports.monitoring())
        .with("SERVER_PORT", ports.rest());
  }

  /// A gateway of its own, not started yet.
  public static SkepProcess gateway(Path directory, SkepProcess broker) {
    return gateway(directory, broker.ports.internal());
  }

  /// A gateway of its own, not started yet.
  ///
  /// @param contactPort all that it knows of the cluster
  public static SkepProcess gateway(Path directory, int contactPort) {
    var ports = Ports.free();
    return new SkepProcess(ports, directory, "gateway")
        .with("ZEEBE_GATEWAY_NETWORK_HOST", "127.0.0.1")
        .with("ZEEBE_GATEWAY_NETWORK_PORT", ports.gateway())
        .with("ZEEBE_GATEWAY_CLUSTER_HOST", "127.0.0.1")
        .with("ZEEBE_GATEWAY_CLUSTER_PORT", ports.internal())
        .with("ZEEBE_GATEWAY_MONITORING_PORT", ports.monitoring())
        .with("SERVER_PORT", ports.rest())
        .with("ZEEBE_GATEWAY_CLUSTER_INITIALCONTACTPOINTS", "127.0.0.1:" + contactPort);
  }

  /// Any other call of `bin/skep`.
  public static SkepProcess of(Path directory, String... arguments) {
    return new SkepProcess(Ports.free(), directory, arguments);
  }

  /// Runs a broker at another address than loopback.
  ///
  /// @param launcher a command that replaces itself by the broker, such as `nsenter`
  public SkepProcess on(String host, List<String> launcher) {
    this.host = host;
    this.launcher = launcher;
    return with("ZEEBE_BROKER_NETWORK_HOST", host);
  }

  public String host() {
    return host;
  }

  public SkepProcess with(String variable, Object value) {
    environment.put(variable, value.toString());
    return this;
  }

  public SkepProcess without(String variable) {
    environment.remove(variable);
    return this;
  }

  /// Lets requests of [#client] take two minutes, also in the broker's gateway. For tests whose
  /// requests need seconds of processor time, which take much longer on a busy machine.
  public SkepProcess withLongRequestTimeout() {
    requestTimeout = Duration.ofMinutes(2);
    return with("ZEEBE_BROKER_GATEWAY_CLUSTER_REQUESTTIMEOUT", "2m");
  }

  /// Hashes new passwords as in production, which takes seconds each in a test.
  public SkepProcess withRealPasswordHashes() {
    javaOptions = COMPILER;
    return this;
  }

  /// Sets how long [#awaitReady] waits, instead of two minutes.
  public SkepProcess readyWithin(Duration timeout) {
    readyWithin = timeout;
    return this;
  }

  public SkepProcess withArgument(String argument) {
    command.add(argument);
    return this;
  }

  /// Starts it and returns at once.
  public SkepProcess launch() {
    try {
      var builder =
          new ProcessBuilder(Stream.concat(launcher.stream(), command.stream()).toList())
              .directory(Files.createDirectories(directory).toFile())
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.appendTo(logFile().toFile()));
      builder.environment().keySet().removeIf(name -> name.matches("(?i)(ZEEBE|SKEP)_.*"));
      builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
      builder.environment().put("SKIP_TRAINING", "true");
      builder.environment().putAll(environment);
      builder.environment().merge("JAVA_OPTS", javaOptions, (own, usual) -> usual + " " + own);
      process = builder.start();
      return this;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Starts it and returns when it serves.
  public SkepProcess start() {
    launch();
    try {
      return awaitReady();
    } catch (AssertionError e) {
      close();
      throw e;
    }
  }

  public SkepProcess awaitReady() {
    STARTING.incrementAndGet();
    try {
      pollUntilReady();
      return this;
    } finally {
      STARTING.decrementAndGet();
    }
  }

  /// Returns whether a test in this JVM is waiting for a process to become ready.
  public static boolean isAnyStarting() {
    return STARTING.get() > 0;
  }

  private void pollUntilReady() {
    Await.within(readyWithin)
        .every(100)
        .until(
            () -> {
              if (isReady()) return true;
              if (process.isAlive()) return false;
              throw new AssertionError("Expected it to start, but it ended:\n" + log());
            },
            () -> "Expected /ready within " + readyWithin + ":\n" + log());
  }

  private boolean isReady() {
    try {
      return page("/ready").statusCode() == 200;
    } catch (UncheckedIOException _) {
      return false;
    }
  }

  /// Stops it in the middle of whatever it does, as a paused virtual machine would.
  public void suspend() {
    signal("STOP");
  }

  public void resume() {
    signal("CONT");
  }

  private void signal(String name) {
    try {
      var kill = new ProcessBuilder("kill", "-" + name, Long.toString(pid())).start();
      if (kill.waitFor() != 0) throw new IllegalStateException("Could not signal " + pid());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  public boolean isAlive() {
    return process != null && process.isAlive();
  }

  /// Of the JVM: the script replaces itself by it.
  public long pid() {
    return process.pid();
  }

  /// As a power cut would: no hook runs, nothing is flushed.
  public void kill() {
    process.destroyForcibly();
    exitCode();
  }

  /// Sends SIGTERM, which asks for an orderly stop.
  ///
  /// @return the exit code
  public int terminate() {
    process.destroy();
    return exitCode();
  }

  /// Waits for it to end by itself.
  public int exitCode() {
    try {
      if (!process.waitFor(60, SECONDS)) {
        throw new AssertionError("Expected the process to end within a minute:\n" + log());
      }
      return process.exitValue();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /// A page of the Monitoring API.
  public HttpResponse<String> page(String path) {
    return ask("GET", path, HttpRequest.BodyPublishers.noBody());
  }

  /// Has the Monitoring API do something.
  public HttpResponse<String> post(String path) {
    return post(path, "");
  }

  /// @param body JSON
  public HttpResponse<String> post(String path, String body) {
    return ask("POST", path, HttpRequest.BodyPublishers.ofString(body));
  }

  private HttpResponse<String> ask(String method, String path, HttpRequest.BodyPublisher body) {
    var address = URI.create("http://" + host + ":" + ports.monitoring() + path);
    try {
      return HTTP.send(
          HttpRequest.newBuilder(address)
              .method(method, body)
              .timeout(Duration.ofSeconds(10))
              .build(),
          HttpResponse.BodyHandlers.ofString());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  public String grpcAddress() {
    return "http://" + host + ":" + ports.gateway();
  }

  public ZeebeClient client() {
    return ZeebeClient.newClientBuilder()
        .grpcAddress(URI.create(grpcAddress()))
        .usePlaintext()
        .defaultRequestTimeout(requestTimeout)
        .numJobWorkerExecutionThreads(2)
        .build();
  }

  public Path logFile() {
    return directory.resolve("skep.log");
  }

  /// All that it has printed, over all starts.
  public String log() {
    try {
      return Files.readString(logFile());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static Path home() {
    return HOME;
  }

  public static void pause(long ms) {
    try {
      Thread.sleep(ms);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    if (process != null) kill();
  }
}
