package io.skep.cli.rollout;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.model.RolloutStatus;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Keyboard;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options and steps that a promotion and a rollback share. The default version changes first,
/// so that a rollback waits neither for a dry run nor for an answer.
public final class DefaultChange implements Keyboard.User {
  static final String EXIT_CODE =
      "With --and-migrate, the exit code is 1 unless all of them are migrated, and none keeps a job whose old type has no worker. The new default version stays in any case.";

  /// The property of the JSON output that has the running instances and their migrations.
  private static final String OTHER_VERSIONS = "otherVersions";

  @Mixin private ProcessArgument process;

  @Option(
      names = "--expect-default",
      paramLabel = "N",
      description =
          "Change nothing unless this is the default version (default: the one that the command reads first)")
  private @Nullable Integer expectedDefault;

  @Option(
      names = "--and-migrate",
      description =
          "Then show a dry run of their migration, and migrate them after a confirmation. Elements with the same ID are mapped")
  private boolean migrates;

  @Option(
      names = {"--yes", "-y"},
      description = "Skip the confirmation of --and-migrate; required without a terminal")
  private boolean yes;

  @Option(
      names = "--dry-run",
      description = "With --and-migrate: only show what the migration would do, and change nothing")
  private boolean isDryRun;

  @Mixin private MigrationOptions options;

  private Keyboard keyboard = Keyboard.ofProcess();

  @Override
  public void use(Keyboard keyboard) {
    this.keyboard = keyboard;
  }

  /// @param version the default afterward; `null` if the server chooses it
  void run(Direction direction, @Nullable Integer version, ChangingServer server, Output output) {
    options.check(migrates);
    if (isDryRun && !migrates)
      throw new Problem.Misuse(
          "Add --and-migrate, because --dry-run is about the migration. Nothing was changed");
    if (isDryRun) {
      preview(direction, version, server, output);
      return;
    }
    if (migrates && !yes && !keyboard.isAttended())
      throw new Problem.Misuse(
          "Add --yes to confirm the migration, or --dry-run to preview it. Nothing was changed");
    RolloutStatus status = change(direction, version, server);
    int target = status.defaultVersion().version();
    output.progress(
        "%s: version %d is the default of %s"
            .formatted(direction.done(), target, status.processDefinitionId()));
    StatusReport.warn(status.warnings(), output);
    ObjectNode result = status.json().deepCopy();
    result.putNull(OTHER_VERSIONS);
    try {
      var others = OtherVersions.read(process.name(), direction, target, server);
      result.set(OTHER_VERSIONS, Json.array(others.versions()));
      if (migrates) migrate(others, status.defaultVersion().processDefinitionKey(), server, output);
      else others.offerMigration(output);
    } catch (FollowUpMigration.Stuck e) {
      throw e;
    } catch (Problem e) {
      if (migrates)
        throw new Problem(
            "Version %d is the default of %s, but not all running instances were migrated.%n%s"
                .formatted(target, status.processDefinitionId(), e.getMessage()),
            e);
      output.warn("Warning: cannot count the running instances. " + e.getMessage());
    } finally {
      output.tookJson(result);
    }
  }

  private RolloutStatus change(
      Direction direction, @Nullable Integer version, ChangingServer server) {
    ProcessName name = process.name();
    ObjectNode body = Json.object();
    if (version != null) body.put("version", version);
    if (expectedDefault != null) body.put("expectedDefaultVersion", expectedDefault);
    // A repeat with an idempotency key must send the same request, but would read the new default.
    if (expectedDefault == null && !server.hasIdempotencyKey()) {
      RolloutStatus seen = name.status(server);
      if (seen.hasDefaultVersion())
        body.put("expectedDefaultVersion", seen.defaultVersion().version());
    }
    var status = new RolloutStatus(server.post(name.path(direction.call()), body));
    if (status.hasDefaultVersion()
        && (version == null || version == status.defaultVersion().version())) return status;
    throw new Problem(
        "The default version has changed again. See '%s'"
            .formatted(name.command("process show-rollout", "")));
  }

  private void migrate(OtherVersions others, String targetKey, Server server, Output output) {
    if (others.versions().isEmpty()) {
      others.offerMigration(output);
      return;
    }
    var migration = new FollowUpMigration(options, server, output);
    migration.tryOut(others, targetKey);
    try {
      migration.run(yes ? null : keyboard);
    } catch (FollowUpMigration.Stuck e) {
      throw e;
    } catch (Problem e) {
      throw new Problem(
          "%s%nTo migrate the rest:%n%s".formatted(e.getMessage(), others.migrateCommands()), e);
    } finally {
      others.adviseRetry(output);
    }
  }

  private void preview(
      Direction direction, @Nullable Integer version, Server server, Output output) {
    ProcessName name = process.name();
    RolloutStatus status = name.status(server);
    if (expectedDefault != null && expectedDefault != status.defaultVersion().version())
      throw new Problem(
          "Version %d is not the default of %s. Nothing was changed"
              .formatted(expectedDefault, name.id()));
    int target = direction.target(status, version);
    String key = name.keyOf(target, server);
    var others = OtherVersions.read(name, direction, target, server);
    if (others.versions().isEmpty()) others.offerMigration(output);
    var migration = new FollowUpMigration(options, server, output);
    migration.tryOut(others, key);
    ObjectNode result = status.json().deepCopy();
    result.set(OTHER_VERSIONS, Json.array(others.versions()));
    if (!output.tookJson(result)) output.say("Nothing was changed.");
    migration.requireNoProblem();
  }
}
