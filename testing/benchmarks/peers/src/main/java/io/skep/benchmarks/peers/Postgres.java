package io.skep.benchmarks.peers;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A PostgreSQL server in a folder of its own, by the programs that are installed. It listens on
/// this machine only. Commits are synced, as by default.
final class Postgres implements AutoCloseable {
  static final String USER = "peers";
  private static final Path DEBIAN = Path.of("/usr/lib/postgresql");

  /// More memory and rarer checkpoints than by default, which is meant for small machines.
  private static final String SETTINGS =
      "-c listen_addresses=127.0.0.1 -c unix_socket_directories= -c shared_buffers=1GB"
          + " -c max_wal_size=8GB -c checkpoint_timeout=15min -c jit=off -c port=";

  private final Path folder;
  private final int port;

  Postgres(Path folder) throws IOException {
    this.folder = folder;
    Files.createDirectories(folder);
    if (isRoot()) call("chown", "postgres", folder.toString());
    run("initdb", "-D", folder.toString(), "-U", USER, "-A", "trust", "-E", "UTF8", "--locale=C");
    port = Child.freePort();
    run(
        "pg_ctl",
        "start",
        "-w",
        "-D",
        folder.toString(),
        "-l",
        folder + "/log",
        "-o",
        SETTINGS + port);
    Runtime.getRuntime().addShutdownHook(new Thread(this::stopQuietly));
  }

  String url() {
    return "jdbc:postgresql://127.0.0.1:" + port + "/postgres";
  }

  /// For clients other than JDBC.
  String uri() {
    return "postgresql://" + USER + "@127.0.0.1:" + port + "/postgres";
  }

  /// PostgreSQL refuses to serve root, so that root becomes the user that packages make for it.
  private static void run(String program, String... arguments) throws IOException {
    var command = new ArrayList<String>();
    if (isRoot()) command.addAll(List.of("runuser", "-u", "postgres", "--"));
    command.add(find(program));
    command.addAll(List.of(arguments));
    call(command.toArray(String[]::new));
  }

  private static boolean isRoot() {
    return System.getProperty("user.name").equals("root");
  }

  /// Debian installs the programs of each version in a separate folder that is not on the `PATH`.
  private static String find(String program) throws IOException {
    if (!Files.isDirectory(DEBIAN)) return program;
    try (var versions = Files.list(DEBIAN)) {
      return versions
          .map(version -> version.resolve("bin").resolve(program))
          .filter(Files::isExecutable)
          .map(Path::toString)
          .max(String::compareTo)
          .orElse(program);
    }
  }

  private static void call(String... command) throws IOException {
    // Into a file, as the server that stays would keep a pipe open.
    Path output = Files.createTempFile("postgres", ".log");
    try {
      var process =
          new ProcessBuilder(command)
              .directory(Path.of("/").toFile())
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      int code = process.onExit().join().exitValue();
      if (code == 0) return;
      throw new IOException(
          "Expected PostgreSQL to be installed and to start, but %s said: %s"
              .formatted(String.join(" ", command), Files.readString(output, UTF_8)));
    } finally {
      Files.delete(output);
    }
  }

  private void stopQuietly() {
    try {
      close();
    } catch (IOException _) {
      // It has been stopped before.
    }
  }

  @Override
  public void close() throws IOException {
    if (!Files.exists(folder.resolve("postmaster.pid"))) return;
    run("pg_ctl", "stop", "-D", folder.toString(), "-m", "immediate");
  }
}
