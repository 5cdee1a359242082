package io.skep.cli.rollout;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.api.Json;
import io.skep.api.model.Release;
import io.skep.api.model.ReleaseMember;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import java.util.ArrayList;
import java.util.regex.Pattern;
import picocli.CommandLine.Mixin;

/// The options and steps that the promotion and the rollback of a release share.
final class ReleaseChange {
  /// After a promotion, earlier versions get the new files too, unless they have this binding.
  private static final Pattern BOUND_TO_DEPLOYMENT =
      Pattern.compile("bindingType\\s*=\\s*[\"']deployment");

  /// After a rollback, the versions of the release keep its files with any binding.
  private static final Pattern USES_FILES =
      Pattern.compile("calledElement|calledDecision|formDefinition|linkedResource");

  @Mixin private ReleaseArgument release;
  @Mixin private MigrationStep migration;

  void run(Direction direction, Server server, Output output) {
    migration.check();
    if (migration.isDryRun()) {
      Release status = release.status(server);
      if (direction == Direction.PROMOTION) new ReleaseReport(status).requirePromotable();
      migration.preview(scope(direction, status, server), server, output);
      return;
    }
    var status = new Release(server.post(release.path(direction.call()), Json.object()));
    var report = new ReleaseReport(status);
    boolean isPromotion = direction == Direction.PROMOTION;
    if (!status.state().equals(isPromotion ? "RELEASED" : "ROLLED_BACK"))
      throw new Problem(
          "Release %s has changed again. See '%s'"
              .formatted(status.deploymentKey(), report.command("show")));
    output.progress("%s release %s".formatted(direction.done(), status.deploymentKey()));
    if (!output.isJson()) report.printMembers(output);
    StatusReport.warn(status.warnings(), output);
    if (!isPromotion
        && status.members().stream()
            .anyMatch(each -> each.isChanged() && each.type().equals("DECISION_REQUIREMENTS")))
      output.progress(
          "Incidents of its decisions stay open. See 'skep incident list' and 'skep incident retry'");
    migration.run(
        "Release %s was %s".formatted(status.deploymentKey(), Output.words(direction.done())),
        scope(direction, status, server),
        server,
        output);
  }

  /// The same before and after the change.
  private static MigrationStep.Scope scope(Direction direction, Release status, Server server) {
    var targets = new ArrayList<MigrationTarget>();
    for (ReleaseMember member : new ReleaseReport(status).processesWithOtherVersion()) {
      if (direction == Direction.PROMOTION && ReleaseReport.isSuperseded(member)) continue;
      if (member.isChanged() || keepsOtherFiles(direction, member, server))
        targets.add(target(direction, new ProcessName(member.id(), status.tenantId()), member));
    }
    return new MigrationStep.Scope(
        targets, "No running instance of its processes needs a migration", status);
  }

  /// A rollback leaves only the release's own version, because later ones belong to other releases.
  private static MigrationTarget target(
      Direction direction, ProcessName process, ReleaseMember member) {
    int own = member.version();
    if (direction == Direction.PROMOTION)
      return new MigrationTarget(process, own, member.key(), each -> each < own, true);
    var other = member.otherVersion();
    return new MigrationTarget(process, other.version(), other.key(), each -> each == own, true);
  }

  /// Whether the instances of an unchanged process may keep using files that are not the default.
  /// In doubt they may, because a migration between equal models does no harm.
  private static boolean keepsOtherFiles(Direction direction, ReleaseMember member, Server server) {
    try {
      String xml =
          new String(server.file("/process-definitions/%s/xml".formatted(member.key())), UTF_8);
      return (direction == Direction.PROMOTION ? BOUND_TO_DEPLOYMENT : USES_FILES)
          .matcher(xml)
          .find();
    } catch (Problem _) {
      return true;
    }
  }
}
