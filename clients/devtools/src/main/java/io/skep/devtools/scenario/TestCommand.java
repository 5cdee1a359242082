package io.skep.devtools.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import io.skep.api.ClientException;
import io.skep.cli.Terminal;
import io.skep.cli.argument.ModelFolder;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Problem;
import io.skep.devtools.ModelCommand;
import io.skep.domain.expression.ProcessReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// The command `skep test`.
@Command(
    name = "test",
    description =
        "Runs test scenarios against process models without a broker, or saves an instance as a scenario.")
public final class TestCommand implements Callable<Integer>, ModelCommand {
  @Parameters(
      paramLabel = "PATH",
      description =
          "Scenario files, or directories with .test.yaml, .test.yml and .test.json files (default: the current directory)")
  private @Nullable List<Path> paths;

  @Option(
      names = "--name",
      paramLabel = "TEXT",
      description = "Run only the scenarios whose name contains this text")
  private @Nullable String name;

  @Option(names = "--junit", paramLabel = "FILE", description = "Write the results as JUnit XML")
  private @Nullable Path junit;

  @Option(
      names = "--coverage",
      paramLabel = "FILE",
      description = "Write an HTML page with the coverage on the diagrams")
  private @Nullable Path coverage;

  @Option(
      names = {"--quiet", "-q"},
      description = "Print only failures and the summary")
  private boolean isQuiet;

  @Option(
      names = "--strict",
      description = "Fail a scenario whose worker or mock matches nothing in the models")
  private boolean isStrict;

  @Option(
      names = "--from",
      paramLabel = "KEY",
      description = "Do not run scenarios, but save one that repeats this ended process instance")
  private @Nullable Long instanceKey;

  @Option(
      names = "--to",
      paramLabel = "PATH",
      description = "File or directory for --from (default: the current directory)")
  private @Nullable Path to;

  @Mixin private Server server;

  @Spec private CommandSpec command;

  private @Nullable ProcessReader reader;

  @Override
  public void use(ProcessReader reader) {
    this.reader = reader;
  }

  @Override
  public Integer call() {
    if (instanceKey == null) return runScenarios();
    if (paths != null || name != null || junit != null || coverage != null || isStrict)
      throw new Problem.Misuse(
          "Use either --from KEY or scenarios to run, not both. Use --to for the new file");
    SavedScenario.save(
        server, instanceKey, to == null ? Path.of("") : to, command.commandLine().getOut());
    return 0;
  }

  private int runScenarios() {
    if (to != null) throw new Problem.Misuse("Add --from KEY to use --to");
    List<Path> all = paths == null ? List.of(Path.of(".")) : paths;
    for (Path path : all) {
      if (!Files.exists(path)) throw new Problem.Misuse("'%s' does not exist".formatted(path));
      if (!Files.isDirectory(path) && ModelFolder.isModel(path))
        throw new Problem.Misuse(
            "'%s' is a model. Name a scenario file or a directory".formatted(path));
    }
    String part = name == null ? "" : name.toLowerCase(Locale.ROOT);
    TestResults results =
        new TestRunner(requireNonNull(reader), isStrict)
            .run(all, one -> one.toLowerCase(Locale.ROOT).contains(part));
    if (results.isEmpty()) throw nothingToRun(all);
    PrintWriter out = command.commandLine().getOut();
    if (isQuiet) TextReport.printFailures(results, out);
    else TextReport.print(results, out);
    if (junit != null) write(junit, JUnitReport.of(results));
    if (coverage != null) write(coverage, CoverageReport.of(results, reader));
    return results.passed() ? 0 : Terminal.FAILED;
  }

  private Problem nothingToRun(List<Path> all) {
    String wanted =
        name == null
            ? ".test.yaml, .test.yml or .test.json files"
            : "scenarios whose name contains '%s'".formatted(name);
    String where = all.stream().map(path -> "'" + path + "'").collect(joining(", "));
    return new Problem.Misuse("Found no %s in %s".formatted(wanted, where));
  }

  private static void write(Path file, String text) {
    try {
      Path folder = file.toAbsolutePath().getParent();
      if (folder != null && !Files.isDirectory(folder)) Files.createDirectories(folder);
      Files.write(file, text.getBytes(UTF_8));
    } catch (IOException e) {
      throw new Problem("Cannot write '%s': %s".formatted(file, ClientException.reason(e)), e);
    }
  }
}
