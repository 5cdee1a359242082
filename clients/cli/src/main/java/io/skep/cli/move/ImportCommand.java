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
        "Imports running instances and their models from a 'skep instance export' file or from another engine. After an interruption, run it again: nothing is imported twice.")
public final class ImportCommand implements Runnable {
  @Parameters(
      arity = "0..*",
      paramLabel = "LOCATION",
      description = "File, or - for standard input; with --from, the location of that source")
  private List<String> locations = List.of();

  @Option(
      names = "--from",
      paramLabel = "SOURCE",
      description = "Type of source, from the list below")
  private @Nullable String from;

  @Option(
      names = "--dry-run",
      description =
          "Report what would be read, derived and lost for each instance, without changing anything")
  private boolean dryRun;

  @Option(names = "--process", paramLabel = "ID", description = "Filter by process ID")
  private List<String> processIds = List.of();

  @Option(names = "--tenant", paramLabel = "ID", description = "Filter by tenant ID at the source")
  private List<String> tenantIds = List.of();

  @Option(
      names = "--instance",
      paramLabel = "ID",
      description = "Filter by instance ID at the source")
  private List<String> instanceIds = List.of();

  @Option(
      names = "--map-tenant",
      paramLabel = "THERE=HERE",
      description =
          "Map a source tenant to another tenant ID; for a source without tenants, use '<default>=ID'")
  private Map<String, String> tenants = Map.of();

  @Option(
      names = "--suspend-source",
      description = "Suspend each instance at the source and leave it suspended")
  private boolean suspendsSource;

  @Option(
      names = "--delete-source",
      description = "Suspend each instance at the source, and delete it there after the import")
  private boolean deletesSource;

  @Option(names = "--suspended", description = "Leave the imported instances suspended")
  private boolean suspended;

  @Option(names = "--models-only", description = "Deploy the models without importing instances")
  private boolean modelsOnly;

  @Option(
      names = "--start-timers",
      description = "Activate timer start events (default: paused for new processes)")
  private boolean startTimers;

  @Option(names = "--strict", description = "Refuse an instance if any of its data would be lost")
  private boolean strict;

  @Option(
      names = "--skip-refused",
      description = "Import the other instances of a file even if some are refused")
  private boolean skipsRefused;

  @Option(
      names = "--again",
      description = "Import an instance again if its earlier copy has ended or was canceled")
  private boolean again;

  @Option(
      names = "--source-name",
      paramLabel = "NAME",
      description = "Name that distinguishes this source from others with the same instance IDs")
  private @Nullable String sourceName;

  @Option(
      names = "--rules",
      paramLabel = "RELEASE",
      description =
          "Rules of the models in a file that release 0.5 or earlier has exported: 0.4, or 0.5 (default)")
  private @Nullable String rules;

  @Option(
      names = "--table",
      paramLabel = "FILE",
      description = "CSV file that maps source IDs to new keys (default: in ~/.local/state/skep)")
  private @Nullable Path table;

  @Option(
      names = "--journal",
      paramLabel = "FILE",
      description =
          "Journal file for resuming an interrupted import (default: in ~/.local/state/skep)")
  private @Nullable Path journal;

  @Option(names = "--verbose", description = "Report on each instance, as a dry run does")
  private boolean verbose;

  @Option(
      names = "--json",
      description = "Print one line of JSON for each file and instance, and a summary")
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
            if (rules != null && source instanceof FileSource file) file.assumeRules(rules);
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
            ? "The import is incomplete: some items were refused"
            : String.join("\n", summary.problems()));
  }

  private @Nullable SourceKind kind() {
    return from == null ? null : Sources.named(from);
  }

  private void check(@Nullable SourceKind kind) {
    if (kind == null && locations.size() != 1)
      throw new Problem.Misuse(
          "Name one file, or use --from with a source%s. See skep instance import --help"
              .formatted(locations.isEmpty() ? "" : ", not " + locations));
    if (kind == null && locations.getFirst().matches("(?i)https?://.*"))
      throw new Problem.Misuse("Add the type of source for an address, such as --from skep");
    if (rules != null && kind != null)
      throw new Problem.Misuse("Use --rules only with a file, not with --from");
    if (suspendsSource && deletesSource)
      throw new Problem.Misuse("Use either --suspend-source or --delete-source, not both");
    Stream<String> named =
        Stream.of(processIds, tenantIds, instanceIds, tenants.keySet(), tenants.values())
            .flatMap(values -> values.stream());
    if (named.anyMatch(String::isBlank) || (sourceName != null && sourceName.isBlank()))
      throw new Problem.Misuse("Add a value for each ID and name: one is empty");
  }

  private Source openFile(Scope scope) {
    String name = locations.getFirst();
    progress.show("Reading " + name);
    try {
      return name.equals("-")
          ? FileSource.of(System.in, "standard input", scope)
          : FileSource.of(Path.of(name), scope);
    } catch (InvalidPathException _) {
      throw new Problem.Misuse("'%s' is not a valid path".formatted(name));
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
