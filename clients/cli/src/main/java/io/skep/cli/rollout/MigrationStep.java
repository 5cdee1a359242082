package io.skep.cli.rollout;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.View;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Keyboard;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Counts the instances that a promotion or rollback leaves behind, and migrates them on request.
/// It runs after the change, so that a rollback waits neither for a dry run nor for an answer.
final class MigrationStep implements Keyboard.User {
  static final String EXIT_CODE =
      "With --and-migrate, the exit code is 1 unless all of them are migrated, and none keeps a job whose old type has no worker. The new default version stays in any case.";

  /// The property of the JSON output that has the running instances and their migrations.
  private static final String OTHER_VERSIONS = "otherVersions";

  /// What a command is about.
  ///
  /// @param none the line to print if no instance has a reason to migrate
  /// @param status the JSON output, to which the running instances are added
  record Scope(List<MigrationTarget> targets, String none, View status) {}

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

  /// To be called before anything is changed.
  ///
  /// @throws Problem.Misuse if an option would have no effect, or a confirmation is impossible
  void check() {
    options.check(migrates);
    if (isDryRun && !migrates)
      throw new Problem.Misuse(
          "Add --and-migrate, because --dry-run is about the migration. Nothing was changed");
    if (migrates && !isDryRun && !yes && !keyboard.isAttended())
      throw new Problem.Misuse(
          "Add --yes to confirm the migration, or --dry-run to preview it. Nothing was changed");
  }

  /// Whether the command must call [#preview], and change nothing.
  boolean isDryRun() {
    return isDryRun;
  }

  /// Prints the dry runs, or the JSON output.
  ///
  /// @throws Problem if the migration would not succeed
  void preview(Scope scope, Server server, Output output) {
    ObjectNode result = scope.status().json().deepCopy();
    var migration = tryOut(scope, read(scope, result, server, output), server, output);
    if (!output.tookJson(result)) output.say("Nothing was changed.");
    migration.requireNoProblem();
  }

  /// Counts or migrates the instances, and prints the JSON output in any case.
  ///
  /// @param done says in an error what has been changed nevertheless
  /// @throws Problem with `--and-migrate`, unless all instances are migrated and can continue
  void run(String done, Scope scope, Server server, Output output) {
    ObjectNode result = scope.status().json().deepCopy();
    result.putNull(OTHER_VERSIONS);
    try {
      List<OtherVersions> all = read(scope, result, server, output);
      if (migrates) migrate(all, tryOut(scope, all, server, output), output);
      else all.forEach(each -> each.offerMigration(output));
    } catch (FollowUpMigration.Stuck e) {
      throw e;
    } catch (Problem e) {
      if (migrates)
        throw new Problem(
            "%s, but not all running instances were migrated.%n%s".formatted(done, e.getMessage()),
            e);
      output.warn("Warning: cannot count the running instances. " + e.getMessage());
    } finally {
      output.tookJson(result);
    }
  }

  /// Returns the processes that have instances to migrate.
  private static List<OtherVersions> read(
      Scope scope, ObjectNode result, Server server, Output output) {
    List<OtherVersions> all =
        scope.targets().stream()
            .map(each -> OtherVersions.read(each, server))
            .filter(each -> !each.versions().isEmpty())
            .toList();
    result.set(
        OTHER_VERSIONS,
        Json.array(all.stream().flatMap(each -> each.versions().stream()).toList()));
    if (all.isEmpty()) output.progress(scope.none());
    return all;
  }

  private FollowUpMigration tryOut(
      Scope scope, List<OtherVersions> all, Server server, Output output) {
    var migration = new FollowUpMigration(options, server, output);
    all.forEach(migration::tryOut);
    for (MigrationTarget target : scope.targets())
      if (all.stream().noneMatch(each -> each.destination().key().equals(target.key())))
        migration.tryOutMigrated(target);
    return migration;
  }

  private void migrate(List<OtherVersions> all, FollowUpMigration migration, Output output) {
    try {
      migration.run(yes ? null : keyboard);
    } catch (FollowUpMigration.Stuck e) {
      throw e;
    } catch (Problem e) {
      String commands = migration.commands();
      throw new Problem("%s%nTo migrate the rest:%n%s".formatted(e.getMessage(), commands), e);
    } finally {
      all.forEach(each -> each.adviseRetry(output));
    }
  }
}
