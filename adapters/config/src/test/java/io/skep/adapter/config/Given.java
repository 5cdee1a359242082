package io.skep.adapter.config;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// What a test sets, in a directory of its own.
public final class Given {
  public static final String NODES = "zeebe.broker.cluster.clusterSize";

  private final Path directory;
  private final List<String> arguments = new ArrayList<>();
  private final Map<String, String> properties = new TreeMap<>();
  private final Map<String, String> variables = new TreeMap<>();
  private Path file;
  private Path installation;

  public Given(Path directory) {
    this.directory = directory;
    installation = directory;
  }

  public Given argument(String keyAndValue) {
    arguments.add(keyAndValue);
    return this;
  }

  public Given property(String name, String value) {
    properties.put(name, value);
    return this;
  }

  public Given variable(String name, String value) {
    variables.put(name, value);
    return this;
  }

  /// Writes `config/skep.yaml`.
  public Given yaml(String text) {
    return yaml("config/skep.yaml", text);
  }

  public Given yaml(String name, String text) {
    return file(name, text.getBytes(StandardCharsets.UTF_8));
  }

  Given file(String name, byte[] content) {
    try {
      Path path = directory.resolve(name);
      Files.createDirectories(path.getParent());
      Files.write(path, content);
      return this;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Where `bin` is, if not in the working directory.
  Given installation(Path path) {
    installation = path;
    return this;
  }

  /// As with `--config`.
  public Given configFile(String name) {
    file = Path.of(name);
    return this;
  }

  Inputs inputs() {
    return new Inputs(arguments, properties, variables, file, directory, installation);
  }

  public Configuration load(Role role) {
    return Configuration.load(role, inputs());
  }

  public Configuration broker() {
    return load(Role.BROKER);
  }

  public Configuration gateway() {
    return load(Role.GATEWAY);
  }

  /// The one problem that keeps the role from starting.
  public String problem(Role role) {
    List<String> problems = problems(role);
    if (problems.size() != 1) throw new AssertionError("Expected one problem, got " + problems);
    return problems.getFirst();
  }

  List<String> problems(Role role) {
    try {
      load(role);
    } catch (ConfigurationException e) {
      return e.problems();
    }
    throw new AssertionError("Expected a problem, but there is none");
  }
}
