package io.skep.test;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The broker of a test. All tests in a JVM share one. After each test, [SkepExtension] deletes
/// everything except what the test class has set up, and resets the clock.
///
/// Variables are maps, lists, strings, numbers, booleans, dates and `null`. A rejection by the
/// broker throws an [IllegalStateException] with the broker's message.
public final class Skep {
  private static final Duration MESSAGES_LAST = Duration.ofHours(1);

  private static @Nullable Skep shared;

  private final Broker broker;
  private final Scopes scopes;

  private Skep(Broker broker) {
    this.broker = broker;
    this.scopes = new Scopes(broker);
  }

  /// That of this JVM, which is started if need be, and ends with the JVM.
  public static synchronized Skep shared() {
    if (shared == null) {
      shared = new Skep(BrokerStart.start(Map.of()));
      Runtime.getRuntime().addShutdownHook(new Thread(shared.broker::close, "stop-skep"));
    }
    return shared;
  }

  Broker broker() {
    return broker;
  }

  // ---- addresses

  /// For clients that speak gRPC.
  public URI grpcAddress() {
    return address(broker.gatewayPort());
  }

  /// For clients that speak REST, without `/v2`.
  public URI restAddress() {
    return address(broker.restPort());
  }

  /// With `/actuator/clock`, `/ready` and `/metrics`.
  public URI monitoringAddress() {
    return address(broker.monitoringPort());
  }

  private static URI address(int port) {
    return URI.create("http://127.0.0.1:" + port);
  }

  /// A client of the library on the class path, closed after the test; after the class if
  /// `@BeforeAll` asks for it.
  ///
  /// @param type `CamundaClient` or `ZeebeClient`
  public <C> C client(Class<C> type) {
    C client = type.cast(Clients.connect(type, this));
    closeAfterTest((AutoCloseable) client);
    return client;
  }

  // ---- processes

  /// Deploys files together: BPMN, DMN, forms.
  ///
  /// @param names on the class path, or else paths of files
  public void deploy(String... names) {
    var files = new LinkedHashMap<String, byte[]>();
    for (String name : names) files.put(name, read(name));
    broker.deploy(files);
  }

  private static byte[] read(String name) {
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    try (InputStream in = loader.getResourceAsStream(name)) {
      if (in != null) return in.readAllBytes();
      Path file = Path.of(name);
      if (Files.isRegularFile(file)) return Files.readAllBytes(file);
    } catch (IOException e) {
      throw new UncheckedIOException("Expected to read '" + name + "'", e);
    }
    throw new IllegalArgumentException(
        "Expected '%s' on the class path (src/test/resources) or as a file, but there is none"
            .formatted(name));
  }

  /// Starts an instance of the latest version.
  public Instance start(String processId, Map<String, ?> variables) {
    return new Instance(broker.create(processId, Json.write(variables)));
  }

  public Instance start(String processId) {
    return start(processId, Map.of());
  }

  /// Publishes a message, which is buffered for an hour if no subscription matches.
  public void publish(String message, String correlationKey, Map<String, ?> variables) {
    broker.publish(message, correlationKey, MESSAGES_LAST.toMillis(), Json.write(variables));
  }

  public void publish(String message, String correlationKey) {
    publish(message, correlationKey, Map.of());
  }

  public void broadcast(String signal, Map<String, ?> variables) {
    broker.broadcast(signal, Json.write(variables));
  }

  /// Says what is to be done with jobs of a type, until the test ends; until the class ends if
  /// `@BeforeAll` says it.
  public Worker worker(String jobType) {
    return new Worker(jobType, this);
  }

  // ---- time

  /// The time that processes have.
  public Instant now() {
    return Instant.ofEpochMilli(broker.nowMs());
  }

  /// Moves time on: timers fire, jobs time out, messages expire.
  public void passTime(Duration span) {
    broker.addTime(span.toMillis());
  }

  /// Stops the broker's clock at the given moment.
  public void stopTimeAt(Instant moment) {
    broker.pinTime(moment.toEpochMilli());
  }

  /// Makes the broker use the system clock again.
  public void resetTime() {
    broker.resetTime();
  }

  // ---- the end of a test

  void closeAfterTest(AutoCloseable each) {
    scopes.closeWithCurrent(each);
  }

  Scopes scopes() {
    return scopes;
  }

  /// Ends the workers and clients of the test, resets time and deletes everything. Those of its
  /// class stay, and what the class has deployed is back for the next test.
  ///
  /// @throws IllegalStateException if one of them did not close; all the rest is done nevertheless
  public void empty() {
    scopes.empty();
  }
}
