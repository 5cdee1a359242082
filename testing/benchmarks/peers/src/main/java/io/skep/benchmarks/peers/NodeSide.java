package io.skep.benchmarks.peers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A peer that comes from npm, with the scripts of `testing/benchmarks/peers/node`.
final class NodeSide implements Side {
  private final Path scripts;
  private final List<Child> children = new ArrayList<>();
  private Postgres database;

  private NodeSide(Path home) {
    scripts = home.resolve("testing/benchmarks/peers/node");
  }

  /// Restate's server with its defaults, a worker, and a client.
  static NodeSide restate(Path home, Path folder) throws IOException {
    Network.requireOnlyLoopback("restate");
    var side = new NodeSide(home);
    String ingress = String.valueOf(Child.freePort());
    String admin = String.valueOf(Child.freePort());
    side.children.add(
        new Child(
            List.of(side.restateServer(), "--no-logo"),
            Map.of(
                "RESTATE_BASE_DIR",
                folder.resolve("restate").toString(),
                "RESTATE_LISTEN_MODE",
                "tcp",
                "RESTATE_BIND_IP",
                "127.0.0.1",
                "RESTATE_ADVERTISED_HOST",
                "127.0.0.1",
                "RESTATE_BIND_PORT",
                String.valueOf(Child.freePort()),
                "RESTATE_INGRESS__BIND_PORT",
                ingress,
                "RESTATE_ADMIN__BIND_PORT",
                admin,
                "RESTATE_DISABLE_TELEMETRY",
                "true",
                "RESTATE_LOG_FILTER", // That client asks for a newer version, and gets no answer
                // here.
                "error,octocrab=off")));
    side.children.getFirst().passOnOutput();
    Child worker = side.node("restate-worker.js");
    String port = worker.answer();
    worker.passOnOutput();
    side.node("restate-load.js", ingress, admin, port).await(EngineProcess.READY);
    return side;
  }

  /// DBOS with a database of its own.
  static NodeSide dbos(Path home, Path folder) throws IOException {
    Network.requireOnlyLoopback("dbos");
    var side = new NodeSide(home);
    side.database = new Postgres(folder.resolve("dbos"));
    side.node("dbos.js", side.database.uri()).await(EngineProcess.READY);
    return side;
  }

  /// The program itself: the script of npm would stand between it and the signal that ends it.
  private String restateServer() throws IOException {
    String processor = System.getProperty("os.arch").equals("aarch64") ? "arm64" : "x64";
    Path server =
        scripts.resolve(
            "node_modules/@restatedev/restate-server-linux-" + processor + "/bin/restate-server");
    if (Files.isExecutable(server)) return server.toString();
    throw new IOException("Expected npm to have installed " + server + ", but it is not there");
  }

  private Child node(String script, String... arguments) throws IOException {
    var command =
        new ArrayList<>(
            List.of(
                System.getenv().getOrDefault("NODE", "node"), scripts.resolve(script).toString()));
    command.addAll(List.of(arguments));
    children.add(
        new Child(
            command,
            Map.of("NODE_NO_WARNINGS", "1", "NODE_ENV", "production", "RESTATE_LOGGING", "ERROR")));
    return children.getLast();
  }

  @Override
  public double perSecond(String scenario, int seconds) throws IOException {
    Child load = children.getLast();
    load.order(scenario + " " + seconds);
    return Double.parseDouble(load.answer());
  }

  @Override
  public void close() throws IOException {
    children.forEach(Child::close);
    if (database != null) database.close();
  }
}
