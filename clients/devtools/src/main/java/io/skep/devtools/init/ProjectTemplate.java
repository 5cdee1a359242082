package io.skep.devtools.init;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The contents of a new project. The build copies the process, its form and its scenarios from
/// `examples/expense`.
final class ProjectTemplate {
  /// Starts an instance that needs no approval, so that the worker completes it.
  static final String START = "skep start expense -s employee=Ada -s amount=40";

  enum Worker {
    JAVA(
        "JDK 17 or newer and Maven",
        "mvn -q compile exec:java",
        "src/main/java/PayOutWorker.java",
        "pom.xml",
        "target/"),
    NODE(
        "Node.js 22 or newer",
        "npm install\nnpm start",
        "worker.mjs",
        "package.json",
        "node_modules/");

    final String tools;
    final String commands;
    private final String source;
    private final String buildFile;
    private final String buildOutput;

    Worker(String tools, String commands, String source, String buildFile, String buildOutput) {
      this.tools = tools;
      this.commands = commands;
      this.source = source;
      this.buildFile = buildFile;
      this.buildOutput = buildOutput;
    }
  }

  private ProjectTemplate() {}

  /// Returns the text of each file by its path in the project.
  static Map<String, String> files(Worker worker) {
    var files = new LinkedHashMap<String, String>();
    for (String name : List.of("expense.bpmn", "approval.form", "expense.test.yaml"))
      files.put(name, resource(name));
    for (String path : List.of(worker.source, worker.buildFile))
      files.put(path, resource(path.substring(path.lastIndexOf('/') + 1) + ".template"));
    files.put(
        "README.md",
        resource("README.md.template")
            .replace("@SOURCE@", worker.source)
            .replace("@TOOLS@", worker.tools)
            .replace("@COMMANDS@", worker.commands)
            .replace("@START@", START));
    files.put(".gitignore", worker.buildOutput + "\n");
    return files;
  }

  private static String resource(String name) {
    try (InputStream in = ProjectTemplate.class.getResourceAsStream(name)) {
      if (in == null) throw new IllegalStateException("Expected " + name + " in the jar");
      return new String(in.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
