package io.skep.camunda7.test;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MINUTES;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The child process that runs the brokers of this JVM's tests: `io.skep.test.BrokerHost`, which
/// describes the requests. It ends when this JVM does. Thread-safe.
final class BrokerProcess {
  private static final Logger LOG = LoggerFactory.getLogger(BrokerProcess.class);
  private static final String HOST = "io.skep.test.BrokerHost";
  private static final String OK = "skep-ok ";
  private static final String FAILED = "skep-failed ";
  private static final int REPLY_MINUTES = 2;

  /// By command line. A further broker in a running process starts in a fraction of the time.
  private static final Map<List<String>, BrokerProcess> SHARED = new HashMap<>();

  private final Process process;
  private final BlockingQueue<String> replies = new LinkedBlockingQueue<>();

  private BrokerProcess(Process process) {
    this.process = process;
  }

  /// Returns the running process, or starts one.
  ///
  /// @throws IllegalStateException if there is no suitable Java, or no broker on the class path
  static synchronized BrokerProcess shared(TestProperties properties) {
    List<String> command = command(properties);
    BrokerProcess running = SHARED.get(command);
    if (running != null && running.process.isAlive()) return running;
    BrokerProcess started = start(command);
    SHARED.put(command, started);
    return started;
  }

  static List<String> command(TestProperties properties) {
    String classPath = properties.classPath();
    return List.of(
        JavaInstallations.find(properties.javaHome()).toString(),
        "-XX:TieredStopAtLevel=1",
        "-XX:+UseSerialGC",
        "-XX:+ExitOnOutOfMemoryError",
        "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
        "--enable-native-access=ALL-UNNAMED",
        "--sun-misc-unsafe-memory-access=allow",
        "-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir"),
        "-Dstdout.encoding=UTF-8",
        "-cp",
        classPath != null ? classPath : testKitJar(),
        HOST);
  }

  /// Looks for the class as a resource, because this JVM may be too old to load it.
  private static String testKitJar() {
    URL host = BrokerProcess.class.getResource("/" + HOST.replace('.', '/') + ".class");
    try {
      if (host != null && host.openConnection() instanceof JarURLConnection jar)
        return Path.of(jar.getJarFileURL().toURI()).toString();
    } catch (IOException | URISyntaxException e) {
      throw new IllegalStateException("Expected a readable jar at " + host, e);
    }
    throw new IllegalStateException(
        "Expected the jar of io.skep:skep-test on the test class path, because it contains the broker. Add it in the version of skep-camunda7-test");
  }

  static BrokerProcess start(List<String> command) {
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    // These hold agents and options that are meant for the tests' JVM.
    List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")
        .forEach(builder.environment()::remove);
    try {
      var started = new BrokerProcess(builder.start());
      var reader = new Thread(started::readOutput, "skep-test-broker");
      reader.setDaemon(true);
      reader.start();
      return started;
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot start Skep's test broker with " + command.get(0), e);
    }
  }

  private void readOutput() {
    String last = "";
    try (BufferedReader output = process.inputReader(UTF_8)) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        if (line.startsWith(OK) || line.startsWith(FAILED)) {
          replies.add(line);
        } else if (!line.isBlank()) {
          LOG.warn("{}", line);
          last = line;
        }
      }
    } catch (IOException e) {
      last = e.toString();
    }
    replies.add(FAILED + "Its process has ended. " + last);
  }

  /// Sends a request, and returns the number in its reply.
  ///
  /// @throws IllegalStateException if the request fails
  synchronized int ask(String action, String arguments) {
    String reply;
    try {
      process.getOutputStream().write((action + " " + arguments + "\n").getBytes(UTF_8));
      process.getOutputStream().flush();
      reply = awaitReply();
    } catch (IOException e) {
      reply = FAILED + "Its process has ended. See the log of " + LOG.getName();
    }
    if (reply.startsWith(OK)) return Integer.parseInt(reply.substring(OK.length()));
    throw new IllegalStateException(
        "Skep's test broker failed at '%s': %s"
            .formatted(action, reply.substring(FAILED.length())));
  }

  /// Finishes the wait despite an interrupt, or the next request would get this reply.
  private String awaitReply() {
    boolean wasInterrupted = false;
    try {
      while (true) {
        try {
          String reply = replies.poll(REPLY_MINUTES, MINUTES);
          if (reply != null) return reply;
          process.destroyForcibly();
          return FAILED + "It did not respond within " + REPLY_MINUTES + " minutes";
        } catch (InterruptedException e) {
          wasInterrupted = true;
        }
      }
    } finally {
      if (wasInterrupted) Thread.currentThread().interrupt();
    }
  }

  ProcessHandle handle() {
    return process.toHandle();
  }
}
