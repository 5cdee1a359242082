package io.skep.benchmarks.peers;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// A process that this one has started, and ends. Its errors go to ours.
final class Child implements AutoCloseable {
  private static final int END_WITHIN_S = 20;

  private final List<String> command;
  private final Process process;
  private final BufferedReader answers;
  private final PrintStream orders;

  /// @param environment beside that of this process
  Child(List<String> command, Map<String, String> environment) throws IOException {
    this.command = command;
    var builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().putAll(environment);
    process = builder.start();
    answers = process.inputReader(UTF_8);
    orders = new PrintStream(process.getOutputStream(), true, UTF_8);
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
  }

  /// A JVM with this one's class path.
  static Child java(Class<?> main, String... arguments) throws IOException {
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    // What carries most, by the engines' own guides: nothing here waits for one call.
    command.addAll(List.of("-Xmx2g", "-XX:+UseParallelGC", "--enable-native-access=ALL-UNNAMED"));
    command.addAll(List.of("--sun-misc-unsafe-memory-access=allow"));
    command.add("-Dorg.slf4j.simpleLogger.defaultLogLevel=error");
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    command.addAll(List.of(arguments));
    return new Child(command, Map.of());
  }

  /// For a child to listen on.
  static int freePort() throws IOException {
    try (var socket = new ServerSocket(0)) {
      return socket.getLocalPort();
    }
  }

  /// Forwards the child's further output to standard error, because it would block on an unread
  /// pipe.
  void passOnOutput() {
    Thread.ofPlatform()
        .daemon()
        .start(
            () -> {
              try {
                for (String line; (line = answers.readLine()) != null; ) System.err.println(line);
              } catch (IOException _) {
                // It has been ended.
              }
            });
  }

  /// @param name such as `STOP` or `CONT`
  void signal(String name) throws IOException {
    String kill = "kill -%s %d".formatted(name, process.pid());
    if (new ProcessBuilder("sh", "-c", kill).inheritIO().start().onExit().join().exitValue() != 0)
      throw new IOException("Expected '%s' to succeed, but it failed".formatted(kill));
  }

  void order(String line) {
    orders.println(line);
  }

  /// The next line that it prints.
  ///
  /// @throws IOException if it ends instead
  String answer() throws IOException {
    String line = answers.readLine();
    if (line == null) throw new IOException("Expected an answer, but this has ended: " + command);
    return line;
  }

  /// Skips lines up to the first that begins with this text.
  void await(String text) throws IOException {
    while (!answer().strip().startsWith(text)) {}
  }

  @Override
  public void close() {
    process.destroy();
    try {
      if (!process.waitFor(END_WITHIN_S, TimeUnit.SECONDS)) process.destroyForcibly();
    } catch (InterruptedException _) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }
}
