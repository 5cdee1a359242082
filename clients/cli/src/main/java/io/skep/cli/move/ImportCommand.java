package io.skep.cli.move;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.cli.connection.Server;
import io.skep.cli.output.Problem;
import io.skep.cli.output.ProgressBar;
import io.skep.mover.Move;
import io.skep.mover.MoveOptions;
import io.skep.mover.MoveOptions.Flag;
import io.skep.mover.Sources;
import io.skep.mover.Summary;
import io.skep.mover.Target;
import io.skep.mover.file.FileSource;
import io.skep.mover.source.Scope;
import io.skep.mover.source.Settings;
import io.skep.mover.source.Source;
import io.skep.mover.source.SourceKind;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    name = "import",
    description =
        "Installs running instances with their models: from a file of 'skep export', or from another engine. Run it again after an interruption: nothing comes twice.")
public final class ImportCommand implements Runnable {
  @Parameters(
      arity = "0..*",
      paramLabel = "LOCATION",
      description = "A file, or - for standard input; with --from, what that source takes")
  private List<String> locations = List.of();

  @Option(names = "--from", paramLabel = "SOURCE", description = "One of those below")
  private @Nullable String from;

  @Option(
      names = "--dry-run",
      description = "Tells of each instance what is read, worked out and lost, and changes nothing")
  private boolean dryRun;

  @Option(names = "--process", paramLabel = "ID", description = "Only instances of this process")
  private List<String> processIds = List.of();

  @Option(names = "--tenant", paramLabel = "ID", description = "Only those of this tenant there")
  private List<String> tenantIds = List.of();

  @Option(names = "--instance", paramLabel = "ID", description = "Only the one with this id there")
  private List<String> instanceIds = List.of();

  @Option(
      names = "--map-tenant",
      paramLabel = "THERE=HERE",
      description = "Gives a tenant another id")
  private Map<String, String> tenants = Map.of();

  @Option(
      names = "--suspend-source",
      description = "Suspends each instance at the source, and leaves it so")
  private boolean suspendsSource;

  @Option(
      names = "--delete-source",
      description = "Suspends each instance at the source, and deletes it there once it is here")
  private boolean deletesSource;

  @Option(names = "--suspended", description = "Leaves the instances suspended here")
  private boolean suspended;

  @Option(names = "--models-only", description = "Deploys, and installs no instance")
  private boolean modelsOnly;

  @Option(
      names = "--start-timers",
      description = "Has timer start events run here; else those of new processes are paused")
  private boolean startTimers;

  @Option(names = "--strict", description = "Refuses an instance of which something would be lost")
  private boolean strict;

  @Option(
      names = "--skip-refused",
      description = "Installs the other instances of a file although some are refused")
  private boolean skipsRefused;

  @Option(
      names = "--again",
      description = "Installs an instance again whose earlier import has ended or was canceled")
  private boolean again;

  @Option(
      names = "--source-name",
      paramLabel = "NAME",
      description = "Tells this source from another of its kind, whose instances have the same ids")
  private @Nullable String sourceName;

  @Option(
      names = "--table",
      paramLabel = "FILE",
      description = "For the table from old ids to new keys, as CSV; else in ~/.local/state/skep")
  private @Nullable Path table;

  @Option(
      names = "--journal",
      paramLabel = "FILE",
      description = "For what an interrupted run leaves to the next; else in ~/.local/state/skep")
  private @Nullable Path journal;

  @Option(names = "--verbose", description = "Tells of each instance, as a dry run does")
  private boolean verbose;

  @Option(
      names = "--json",
      description = "A line of JSON for each file and instance, and a summary")
  private boolean json;

  @Mixin private ProgressBar progress;
  @Mixin private Server server;

  @Spec private CommandSpec command;

  @SuppressWarnings("NullAway.Init") // The library calls use.
  private SourceOptions sourceOptions;

  @Spec
  void use(CommandSpec spec) {
    sourceOptions = new SourceOptions(spec);
  }

  @Override
  public void run() {
    SourceKind kind = kind();
    Map<String, List<String>> own = sourceOptions.of(kind);
    check(kind);
    var scope = new Scope(processIds, tenantIds, instanceIds);
    MoverCalls.run(
        server,
        api -> {
          var target = new Target(api, tenants);
          var settings =
              new Settings(locations, own, scope, server.variables(), target, progress::show);
          try (Source source = kind == null ? openFile(scope) : kind.open(settings)) {
            move(source, target, scope);
          } finally {
            progress.clear();
          }
        });
  }

  private void move(Source source, Target target, Scope scope) {
    Path keys = table != null ? table : stateFile(source, ".csv");
    var options =
        new MoveOptions(
            flags(),
            scope,
            sourceName,
            journal != null ? journal : stateFile(source, ".journal"),
            modelsOnly ? null : keys);
    var report =
        new ImportReport(
            command.commandLine().getOut(), progress, options, json, verbose || dryRun);
    Summary summary = new Move(source, target, options, report).run();
    report.end(summary, source);
    if (summary.isWhole()) return;
    throw new Problem(
        summary.problems().isEmpty()
            ? "Expected to move everything, but some is refused"
            : String.join("\n", summary.problems()));
  }

  private @Nullable SourceKind kind() {
    return from == null ? null : Sources.named(from);
  }

  private void check(@Nullable SourceKind kind) {
    if (kind == null && locations.size() != 1)
      throw new Problem.Misuse(
          "Expected one file, or --from and a source, but got %s. See skep import --help"
              .formatted(locations.isEmpty() ? "neither" : locations));
    if (kind == null && locations.getFirst().matches("(?i)https?://.*"))
      throw new Problem.Misuse(
          "Expected a file, but got an address. Say by --from what is there, such as --from skep");
    if (suspendsSource && deletesSource)
      throw new Problem.Misuse("Expected --suspend-source or --delete-source, but got both");
    Stream<String> named =
        Stream.of(processIds, tenantIds, instanceIds, tenants.keySet(), tenants.values())
            .flatMap(values -> values.stream());
    if (named.anyMatch(String::isBlank) || (sourceName != null && sourceName.isBlank()))
      throw new Problem.Misuse("Expected ids and names, but one is empty");
  }

  private Source openFile(Scope scope) {
    String name = locations.getFirst();
    progress.show("Reading " + name);
    try {
      return name.equals("-")
          ? FileSource.of(System.in, "standard input", scope)
          : FileSource.of(Path.of(name), scope);
    } catch (InvalidPathException _) {
      throw new Problem.Misuse("Expected a file, but '%s' is no path".formatted(name));
    }
  }

  private Set<Flag> flags() {
    var flags = EnumSet.noneOf(Flag.class);
    if (dryRun) flags.add(Flag.DRY_RUN);
    if (modelsOnly) flags.add(Flag.MODELS_ONLY);
    if (suspendsSource) flags.add(Flag.SUSPEND_SOURCE);
    if (deletesSource) flags.add(Flag.DELETE_SOURCE);
    if (suspended) flags.add(Flag.SUSPENDED);
    if (again) flags.add(Flag.AGAIN);
    if (strict) flags.add(Flag.STRICT);
    if (skipsRefused) flags.add(Flag.SKIP_REFUSED);
    if (startTimers) flags.add(Flag.START_TIMERS);
    return flags;
  }

  /// The same for a source and a target in whatever directory the command is run again.
  private Path stateFile(Source source, String extension) {
    String pair = source.name() + "\n" + server.base();
    String id = UUID.nameUUIDFromBytes(pair.getBytes(UTF_8)).toString().substring(0, 8);
    Map<String, String> variables = server.variables();
    String state = variables.getOrDefault("XDG_STATE_HOME", "");
    String home = variables.getOrDefault("HOME", variables.getOrDefault("USERPROFILE", ""));
    String name = "import-" + id + extension;
    if (!state.isBlank()) return Path.of(state, "skep", name);
    return home.isBlank()
        ? Path.of("skep-" + name)
        : Path.of(home, ".local", "state", "skep", name);
  }
}
