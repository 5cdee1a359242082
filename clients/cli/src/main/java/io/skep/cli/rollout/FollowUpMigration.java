package io.skep.cli.rollout;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.model.BatchDryRun;
import io.skep.api.model.VersionStatistics;
import io.skep.cli.batch.Confirmation;
import io.skep.cli.batch.DryRunReport;
import io.skep.cli.batch.Operation;
import io.skep.cli.batch.StuckJobs;
import io.skep.cli.connection.Server;
import io.skep.cli.instance.MigrationPlan;
import io.skep.cli.output.Keyboard;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Migrates the instances of [OtherVersions] to the default version, with one batch operation for
/// each version. It adds `dryRun` and `operation` to the JSON of each version.
///
/// Call [#tryOut] for each process, and then either [#requireNoProblem] or [#run].
final class FollowUpMigration {
  private static final String PATH = "/process-instances/migration";

  private record Part(
      OtherVersions others, VersionStatistics version, ObjectNode request, BatchDryRun dryRun) {
    ObjectNode result() {
      return (ObjectNode) version.json();
    }

    StuckJobs stuckJobs() {
      return new StuckJobs(dryRun.outdatedJobs());
    }
  }

  /// All instances were migrated, but some cannot continue.
  static final class Stuck extends Problem {
    private static final long serialVersionUID = 1;

    Stuck(String message) {
      super(message);
    }
  }

  private final MigrationOptions options;
  private final Server server;
  private final Output output;
  private final List<Part> parts = new ArrayList<>();

  /// Instances that are already in the default version, and that this run leaves stuck.
  private final List<Part> stuckEarlier = new ArrayList<>();

  /// The mappings of `--map` that have applied to no version so far.
  private final Map<String, String> unusedMappings;

  /// The `--map` options that apply to a version, by its key.
  private final Map<String, String> mapOptions = new HashMap<>();

  FollowUpMigration(MigrationOptions options, Server server, Output output) {
    this.options = options;
    this.server = server;
    this.output = output;
    unusedMappings = new LinkedHashMap<>(options.mappings());
  }

  /// Does the dry runs for one process, and prints them.
  void tryOut(OtherVersions others) {
    for (VersionStatistics version : others.versions()) {
      Part part = tried(others, version, request(others, version, options.mappings()));
      if (options.recreatesJobs()) part = recreatingJobs(part);
      parts.add(part);
      print(part);
    }
  }

  /// For a process that has nothing to migrate: finds the jobs that an earlier run of the command
  /// has left without a worker, so that a retry does not report success.
  void tryOutMigrated(MigrationTarget target) {
    OtherVersions migrated = OtherVersions.read(target.itself(), server);
    for (VersionStatistics version : migrated.versions()) {
      Part part = tried(migrated, version, request(migrated, version, Map.of()));
      if (!part.stuckJobs().exist()) continue;
      if (options.recreatesJobs()) {
        // The earlier run has used them.
        unusedMappings.clear();
        parts.add(recreatingJobs(part));
        print(parts.getLast());
      } else stuckEarlier.add(part);
    }
  }

  private ObjectNode request(
      OtherVersions others, VersionStatistics version, Map<String, String> wanted) {
    String id = others.process().id();
    var source = new MigrationPlan.Version(version.processDefinitionKey(), id);
    var target = new MigrationPlan.Version(others.destination().key(), id);
    Map<String, String> mappings = MigrationPlan.applicable(source, target, wanted, server);
    unusedMappings.keySet().removeAll(mappings.keySet());
    mapOptions.put(version.processDefinitionKey(), asOptions(mappings));
    ObjectNode filter = others.process().filter();
    ObjectNode request = Json.object();
    request.set(
        "filter", filter.put("processDefinitionVersion", version.processDefinitionVersion()));
    request.set("migrationPlan", MigrationPlan.of(source, target, mappings, server));
    return request;
  }

  private Part tried(OtherVersions others, VersionStatistics version, ObjectNode request) {
    var dryRun = new BatchDryRun(server.post(PATH + "/dry-run", request));
    var part = new Part(others, version, request, dryRun);
    part.result().set("dryRun", dryRun.json());
    return part;
  }

  private Part recreatingJobs(Part part) {
    if (!part.stuckJobs().exist()) return part;
    part.stuckJobs().recreateIn(part.request().withObjectProperty("migrationPlan"));
    return tried(part.others(), part.version(), part.request());
  }

  private void print(Part part) {
    if (output.isJson()) return;
    output.say(
        "%s. Dry run of the migration to version %d:",
        part.others().describe(part.version()), part.others().target());
    DryRunReport.ofEffects(part.dryRun(), output);
  }

  /// Ends a dry run.
  ///
  /// @throws Problem if a mapping applies to no version, or an instance would be rejected or stuck
  void requireNoProblem() {
    requireUsedMappings();
    requireNoRejection();
    if (stuckJobs().exist())
      throw new Problem(
          "The instances would wait for %s. Add %s"
              .formatted(stuckJobs().describe(), StuckJobs.OPTION));
  }

  private void requireUsedMappings() {
    if (parts.isEmpty() || unusedMappings.isEmpty()) return;
    throw new Problem(
        "%s applies to no version with running instances. Check the element IDs"
            .formatted(asOptions(unusedMappings).strip()));
  }

  private static String asOptions(Map<String, String> mappings) {
    return mappings.entrySet().stream()
        .map(each -> " --map %s=%s".formatted(each.getKey(), each.getValue()))
        .collect(joining());
  }

  /// The commands that repeat this migration, as one indented line for each version.
  String commands() {
    String recreate = options.recreatesJobs() ? " " + StuckJobs.OPTION : "";
    var lines = new StringJoiner("\n");
    for (Part part : parts) {
      String mapped = mapOptions.get(part.version().processDefinitionKey());
      lines.add(part.others().migrateCommand(part.version(), mapped + recreate));
    }
    return lines.toString();
  }

  private void requireNoRejection() {
    long rejected = sum(BatchDryRun::refusedCount);
    if (rejected > 0)
      throw new Problem(
          "%d of %d instances would be rejected"
              .formatted(rejected, sum(BatchDryRun::selectedCount)));
  }

  /// Asks for a confirmation, and then migrates. A failure in one version does not leave out the
  /// others.
  ///
  /// @param keyboard `null` if any number of instances is confirmed
  /// @throws Problem unless it is confirmed, and all instances are migrated
  /// @throws Stuck if all are migrated, but some wait for jobs without a worker
  void run(@Nullable Keyboard keyboard) {
    requireUsedMappings();
    if (keyboard != null) offerToRecreateJobs(keyboard);
    if (sum(BatchDryRun::acceptedCount) == 0) requireNoRejection();
    if (keyboard != null && sum(BatchDryRun::selectedCount) > 0) confirm(keyboard);
    var failures = new StringJoiner("\n");
    for (Part part : parts) {
      try {
        migrate(part, keyboard != null);
      } catch (Problem e) {
        failures.add("%s: %s".formatted(part.others().nameOf(part.version()), e.getMessage()));
      }
    }
    if (failures.length() == 0) {
      if (stuckJobs().exist()) throw new Stuck(stuckText());
      return;
    }
    if (stuckJobs().exist()) failures.add(stuckText());
    throw new Problem(failures.toString());
  }

  private void offerToRecreateJobs(Keyboard keyboard) {
    StuckJobs offered = stuckJobs(parts.stream());
    if (!offered.exist() || options.recreatesJobs()) return;
    if (!keyboard.agrees("Recreate " + offered.describe())) return;
    for (int i = 0; i < parts.size(); i++) {
      if (!parts.get(i).stuckJobs().exist()) continue;
      parts.set(i, recreatingJobs(parts.get(i)));
      print(parts.get(i));
    }
  }

  private void confirm(Keyboard keyboard) {
    long rejected = sum(BatchDryRun::refusedCount);
    String question =
        "Migrate %s to %s%s"
            .formatted(
                Operation.counted(sum(BatchDryRun::selectedCount), "instance"),
                processes().stream()
                    .map(each -> "%s, version %d".formatted(each.process().id(), each.target()))
                    .collect(joining(" and ")),
                rejected == 0 ? "" : ", although %,d would be rejected".formatted(rejected));
    if (!keyboard.agrees(question)) throw new Problem("The migration was not confirmed");
  }

  private void migrate(Part part, boolean hasConfirmedCount) {
    long count = part.dryRun().selectedCount();
    if (count == 0) {
      requireEnded(part.others(), part.version().processDefinitionVersion());
      return;
    }
    if (hasConfirmedCount) Confirmation.confirming(count, part.request());
    Operation.started(server.post(PATH, part.request()), server, output)
        .follow(json -> part.result().set("operation", json));
  }

  /// A dry run selects no instances that have ended, but also none that the user may not change.
  private void requireEnded(OtherVersions others, int version) {
    var now = OtherVersions.read(others.destination(), server);
    if (now.versions().stream().anyMatch(each -> each.processDefinitionVersion() == version))
      throw new Problem("The dry run selected none of its instances. Check your permissions");
  }

  private String stuckText() {
    return "The migrated instances wait for %s. Start a worker, or recreate the jobs:%n%s"
        .formatted(
            stuckJobs().describe(),
            Stream.concat(parts.stream(), stuckEarlier.stream())
                .filter(part -> part.stuckJobs().exist())
                .map(part -> part.others().recreateCommand())
                .distinct()
                .collect(joining("\n")));
  }

  private StuckJobs stuckJobs() {
    return stuckJobs(Stream.concat(parts.stream(), stuckEarlier.stream()));
  }

  private static StuckJobs stuckJobs(Stream<Part> some) {
    return new StuckJobs(some.flatMap(part -> part.dryRun().outdatedJobs().stream()).toList());
  }

  private List<OtherVersions> processes() {
    return parts.stream().map(Part::others).distinct().toList();
  }

  private long sum(ToLongFunction<BatchDryRun> count) {
    return parts.stream().map(Part::dryRun).mapToLong(count).sum();
  }
}
