package io.skep.bootstrap.training;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.skep.bootstrap.command.CommandWiring;
import io.skep.cli.Terminal;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Runs each of the most common commands once. `bin/train` has the JVM record this run and keeps
/// the result, so that `bin/skep` starts these commands quickly. A server with one fixed response
/// stands in for a gateway.
public final class CommandTraining {
  private static final String ANSWER =
      """
      {"processInstanceKey": "1", "processDefinitionId": "order", "state": "ACTIVE",
        "startDate": "2026-01-02T03:04:05.678Z",
        "items": [{"processInstanceKey": "1", "elementInstanceKey": "2", "elementId": "pay",
          "name": "amount", "value": "20", "state": "CREATED", "startDate": "2026-01-02T03:04:05.678Z"}],
        "page": {"totalItems": 1},
        "deployments": [{"processDefinition": {"processDefinitionId": "order"}}],
        "brokers": [{"nodeId": 0, "partitions": [{"partitionId": 1, "role": "leader"}]}]}
      """;

  private CommandTraining() {}

  /// Runs each command once.
  ///
  /// @throws IllegalStateException if one of them does not work, and so would not for users
  public static void run() {
    Path model = null;
    try (var server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      Thread.ofPlatform().daemon().name("stand-in").start(() -> serve(server));
      model = Files.writeString(Files.createTempFile("order", ".bpmn"), "<bpmn/>");
      var variables = Map.of("SKEP_ADDRESS", "127.0.0.1:" + server.getLocalPort());
      for (var command :
          List.of(
              List.of("deploy", model.toString()),
              List.of("start", "order", "-s", "amount=20", "-v", "{\"by\": \"Ada\"}"),
              List.of("instance", "list"),
              List.of("instance", "show", "1"),
              List.of("instance", "--help"),
              List.of("instance", "list", "order", "--json"),
              List.of("instance", "list", "--help"),
              List.of("process", "list"),
              List.of("incident", "list"),
              List.of("job", "list"),
              List.of("task", "list"),
              List.of("operation", "list"),
              List.of("cluster", "status"))) type(variables, command);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      if (model != null) model.toFile().delete();
    }
  }

  /// Runs the commands that use the engine, once each. They have their own cache, because the JVM
  /// loads all classes of a cache when it starts.
  ///
  /// @throws IllegalStateException if one of them does not work
  public static void runModelCommands() {
    try {
      CheckTraining.run(command -> type(Map.of(), command));
      ScenarioTraining.run(command -> type(Map.of(), command));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void type(Map<String, String> variables, List<String> command) {
    var out = new StringWriter();
    int code =
        Terminal.run(
            new PrintWriter(out), new PrintWriter(out), variables, command, new CommandWiring());
    if (code != 0)
      throw new IllegalStateException(
          "Expected 'skep %s' to work, but it ended with %d: %s"
              .formatted(String.join(" ", command), code, out));
  }

  /// Until the server is closed.
  private static void serve(ServerSocket server) {
    while (!server.isClosed()) {
      try (Socket client = server.accept()) {
        answer(client);
      } catch (IOException _) {
        // The client reports the failure.
      }
    }
  }

  private static void answer(Socket client) throws IOException {
    var request = new BufferedReader(new InputStreamReader(client.getInputStream(), ISO_8859_1));
    int bodyBytes = 0;
    for (String line; (line = request.readLine()) != null && !line.isEmpty(); ) {
      String[] header = line.split(":", 2);
      if (header[0].toLowerCase(Locale.ROOT).equals("content-length"))
        bodyBytes = Integer.parseInt(header[1].strip());
    }
    for (int i = 0; i < bodyBytes; i++) if (request.read() < 0) return;
    String head =
        "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nConnection: close\r\nContent-Length: ";
    client
        .getOutputStream()
        .write((head + ANSWER.length() + "\r\n\r\n" + ANSWER).getBytes(ISO_8859_1));
  }
}
