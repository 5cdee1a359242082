package io.skep.cli.rollout;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.model.VersionStatistics;
import io.skep.api.model.VersionStatisticsPage;
import io.skep.cli.batch.Operation;
import io.skep.cli.batch.StuckJobs;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// The versions that a promotion or rollback leaves, and that still have running instances.
///
/// @param versions newest first
record OtherVersions(MigrationTarget destination, List<VersionStatistics> versions) {
  private static final String PATH = "/process-definitions/statistics/process-instances-by-version";
  private static final int PAGE = 1_000;

  static OtherVersions read(MigrationTarget destination, Server server) {
    ProcessName process = destination.process();
    var all = new ArrayList<VersionStatistics>();
    ObjectNode body = Json.object().set("filter", process.filter());
    List<VersionStatistics> page;
    do {
      body.putObject("page").put("from", all.size()).put("limit", PAGE);
      page = new VersionStatisticsPage(server.post(PATH, body)).items();
      all.addAll(page);
    } while (page.size() == PAGE);
    if (all.isEmpty()) requireReadable(process, server);
    all.removeIf(each -> !destination.leaves().test(each.processDefinitionVersion()));
    all.sort(Comparator.comparingInt(VersionStatistics::processDefinitionVersion).reversed());
    return new OtherVersions(destination, List.copyOf(all));
  }

  /// The counts leave out what the user may not read, whereas the comparison refuses that user.
  private static void requireReadable(ProcessName process, Server server) {
    try {
      server.get(process.path("/comparison"));
    } catch (Problem.Refusal e) {
      if (e.isForbidden()) throw e;
    }
  }

  ProcessName process() {
    return destination.process();
  }

  /// The number of the new default version.
  int target() {
    return destination.version();
  }

  /// Prints how many instances run in each version, and the commands that migrate them.
  void offerMigration(Output output) {
    for (VersionStatistics each : versions) output.progress(describe(each));
    output.progress("To migrate them (add --dry-run for a preview):");
    for (VersionStatistics each : versions) output.progress(migrateCommand(each, ""));
    adviseRetry(output);
  }

  String describe(VersionStatistics version) {
    long withIncidents = version.activeInstancesWithIncidentCount();
    long running = withIncidents + version.activeInstancesWithoutIncidentCount();
    return "%s has %s%s"
        .formatted(
            nameOf(version),
            Operation.counted(running, "running instance"),
            withIncidents == 0 ? "" : ", %,d with incidents".formatted(withIncidents));
  }

  String nameOf(VersionStatistics version) {
    String name = "Version " + version.processDefinitionVersion();
    return destination.isMember() ? name + " of " + process().id() : name;
  }

  /// The indented command that migrates the instances of a version.
  ///
  /// @param more further options, each after a space
  String migrateCommand(VersionStatistics version, String more) {
    String options =
        "--version %d --to-version %d%s"
            .formatted(version.processDefinitionVersion(), target(), more);
    return "  " + process().command("instance migrate --process", options);
  }

  /// The indented command that recreates stuck jobs after their instances were migrated.
  String recreateCommand() {
    String options = "--version %1$d --to-version %1$d %2$s".formatted(target(), StuckJobs.OPTION);
    return "  " + process().command("instance migrate --process", options);
  }

  /// Names the command that retries the incidents, if the instances had any.
  void adviseRetry(Output output) {
    if (versions.stream().allMatch(each -> each.activeInstancesWithIncidentCount() == 0)) return;
    output.progress("Migrated instances keep their incidents. To retry them:");
    output.progress("  " + process().command("incident retry --process", "--version " + target()));
  }
}
