package io.skep.cli.rollout;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.model.BatchDryRun;
import io.skep.api.model.VersionStatistics;
import io.skep.cli.batch.Confirmation;
import io.skep.cli.batch.DryRunReport;
import io.skep.cli.batch.Operation;
import io.skep.cli.connection.Server;
import io.skep.cli.instance.MigrationPlan;
import io.skep.cli.output.Keyboard;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// Migrates the instances of [OtherVersions] to the default version, with one batch operation for
/// each version. It adds `dryRun` and `operation` to the JSON of each version.
final class FollowUpMigration {
  private static final String PATH = "/process-instances/migration";

  private record Part(VersionStatistics version, ObjectNode request, BatchDryRun dryRun) {
    ObjectNode result() {
      return (ObjectNode) version.json();
    }
  }

  private final OtherVersions others;
  private final Server server;
  private final Output output;
  private final List<Part> parts = new ArrayList<>();

  private FollowUpMigration(OtherVersions others, Server server, Output output) {
    this.others = others;
    this.server = server;
    this.output = output;
  }

  /// Does the dry runs, and prints them.
  static FollowUpMigration tryOut(
      OtherVersions others, String targetKey, Server server, Output output) {
    var migration = new FollowUpMigration(others, server, output);
    for (VersionStatistics each : others.versions()) migration.add(each, targetKey);
    return migration;
  }

  private void add(VersionStatistics version, String targetKey) {
    String id = others.process().id();
    ObjectNode request = Json.object();
    request.set(
        "filter",
        others
            .process()
            .filter()
            .put("processDefinitionVersion", version.processDefinitionVersion()));
    request.set(
        "migrationPlan",
        MigrationPlan.of(
            new MigrationPlan.Version(version.processDefinitionKey(), id),
            new MigrationPlan.Version(targetKey, id),
            Map.of(),
            server));
    var part = new Part(version, request, new BatchDryRun(server.post(PATH + "/dry-run", request)));
    parts.add(part);
    part.result().set("dryRun", part.dryRun().json());
    if (output.isJson()) return;
    output.say(
        "%s. Dry run of the migration to version %d:",
        OtherVersions.describe(version), others.target());
    DryRunReport.ofEffects(part.dryRun(), output);
  }

  /// @throws Problem if a dry run has rejected an instance
  void requireNoRejection() {
    long rejected = sum(BatchDryRun::refusedCount);
    if (rejected > 0)
      throw new Problem(
          "%d of %d instances would be rejected"
              .formatted(rejected, sum(BatchDryRun::selectedCount)));
  }

  /// Asks once, and then migrates. A failure in one version does not leave out the others.
  ///
  /// @param keyboard `null` if any number of instances is confirmed
  /// @throws Problem unless it is confirmed, and all instances are migrated
  void run(@Nullable Keyboard keyboard) {
    if (sum(BatchDryRun::acceptedCount) == 0) requireNoRejection();
    if (keyboard != null && sum(BatchDryRun::selectedCount) > 0) confirm(keyboard);
    var failures = new StringJoiner("\n");
    for (Part part : parts) {
      try {
        migrate(part, keyboard != null);
      } catch (Problem e) {
        failures.add(
            "Version %d: %s".formatted(part.version().processDefinitionVersion(), e.getMessage()));
      }
    }
    if (failures.length() > 0) throw new Problem(failures.toString());
  }

  private void confirm(Keyboard keyboard) {
    long rejected = sum(BatchDryRun::refusedCount);
    String question =
        "Migrate %s to %s, version %d%s"
            .formatted(
                Operation.counted(sum(BatchDryRun::selectedCount), "instance"),
                others.process().id(),
                others.target(),
                rejected == 0 ? "" : ", although %,d would be rejected".formatted(rejected));
    if (!keyboard.agrees(question)) throw new Problem("The migration was not confirmed");
  }

  private void migrate(Part part, boolean hasConfirmedCount) {
    long count = part.dryRun().selectedCount();
    if (count == 0) {
      requireEnded(part.version().processDefinitionVersion());
      return;
    }
    if (hasConfirmedCount) Confirmation.confirming(count, part.request());
    Operation.started(server.post(PATH, part.request()), server, output)
        .follow(json -> part.result().set("operation", json));
  }

  /// A dry run selects no instances that have ended, but also none that the user may not change.
  private void requireEnded(int version) {
    var now = OtherVersions.read(others.process(), others.direction(), others.target(), server);
    if (now.versions().stream().anyMatch(each -> each.processDefinitionVersion() == version))
      throw new Problem("The dry run selected none of its instances. Check your permissions");
  }

  private long sum(ToLongFunction<BatchDryRun> count) {
    return parts.stream().map(Part::dryRun).mapToLong(count).sum();
  }
}
