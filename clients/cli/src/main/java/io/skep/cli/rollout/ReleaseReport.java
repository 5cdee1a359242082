package io.skep.cli.rollout;

import io.skep.api.model.Release;
import io.skep.api.model.ReleaseMember;
import io.skep.api.model.ReleaseRollout;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.util.List;
import java.util.function.Function;

/// Shows the state, the members and the rollout of a release.
record ReleaseReport(Release status) {

  /// A command line for the user to copy.
  String command(String verb) {
    return "skep release %s %s".formatted(verb, status.deploymentKey());
  }

  /// The command that usually follows the staging.
  String next() {
    if (!status.state().equals("STAGED")) return command("show");
    return status.members().stream().anyMatch(ReleaseMember::hasOtherVersion)
        ? command("roll-out") + " --percent 5"
        : command("promote");
  }

  /// The member processes that are not new.
  List<ReleaseMember> processesWithOtherVersion() {
    return status.members().stream()
        .filter(each -> each.type().equals("PROCESS") && each.hasOtherVersion())
        .toList();
  }

  /// Whether a newer version is the default.
  static boolean isSuperseded(ReleaseMember member) {
    return member.otherVersion().version() > member.version();
  }

  boolean isStopped() {
    return status.state().equals("STOPPED_BY_GUARD");
  }

  /// @throws Problem unless it has a rollout that gets instances
  void requireRunning() {
    requireNotStopped();
    if (!status.state().equals("ROLLING_OUT"))
      throw new Problem(
          "No rollout of release %s is running: it is %s"
              .formatted(status.deploymentKey(), Output.words(status.state())));
  }

  /// @throws Problem if its status shows that the server would refuse a promotion
  void requirePromotable() {
    requireNotStopped();
    if (!status.state().equals("RELEASED")
        && status.members().stream().anyMatch(ReleaseReport::isSuperseded))
      throw new Problem(
          "A newer version has replaced a member of release %s. Stage its files again"
              .formatted(status.deploymentKey()));
  }

  private void requireNotStopped() {
    if (isStopped())
      throw new Problem("The guard has stopped the rollout of release " + status.deploymentKey());
  }

  void print(Output output) {
    StatusReport.line("Release", status.deploymentKey(), output);
    if (!status.tenantId().equals(ProcessName.DEFAULT_TENANT))
      StatusReport.line("Tenant", status.tenantId(), output);
    StatusReport.line("State", Output.words(status.state()), output);
    StatusReport.line(
        "Protected", status.isProtected() ? "" : "no, a plain deployment can overrule it", output);
    if (status.hasRollout()) {
      StatusReport.printTerms("the release", status.rollout(), output);
      // The other figures are in the table.
      if (status.members().stream().noneMatch(ReleaseMember::hasRollout))
        StatusReport.printInstances("Instances", status.rollout(), output);
      else if (status.rollout().instances() > 0 && isRolledOutAsWhole())
        StatusReport.printInstances("Non-members", status.rollout(), output);
      StatusReport.printStop(status.rollout(), output);
    }
    output.say("");
    printMembers(output);
    if (isStopped()) StatusReport.adviseConfirmation(command("rollback"), output);
    StatusReport.warn(status.warnings(), output);
  }

  /// Otherwise a single process has a rollout, which the release's status repeats.
  private boolean isRolledOutAsWhole() {
    return status.members().stream().noneMatch(each -> each.rollout().equals(status.rollout()));
  }

  void printMembers(Output output) {
    var table = new Table("TYPE", "ID", "VERSION", "DEFAULT", "CHANGE");
    for (ReleaseMember member : status.members())
      table.row(
          typeOf(member), nameOf(member), member.version(), defaultOf(member), changeOf(member));
    table.optionalColumn("INSTANCES", figures(ReleaseRollout::instances));
    table.optionalColumn("WITH INCIDENTS", figures(ReleaseRollout::withIncidents));
    output.table(table);
  }

  private List<String> figures(Function<ReleaseRollout, Long> figure) {
    return status.members().stream()
        .map(each -> each.hasRollout() ? "%,d".formatted(figure.apply(each.rollout())) : "")
        .toList();
  }

  /// Modeling tools generate the ID of a DMN file, so its name says more.
  private static String nameOf(ReleaseMember member) {
    return member.type().equals("DECISION_REQUIREMENTS")
        ? "%s (%s)".formatted(member.id(), member.resourceName())
        : member.id();
  }

  private static String typeOf(ReleaseMember member) {
    return member.type().equals("DECISION_REQUIREMENTS")
        ? "decisions"
        : Output.words(member.type());
  }

  private static String defaultOf(ReleaseMember member) {
    if (member.isDefault()) return String.valueOf(member.version());
    return member.hasOtherVersion() ? String.valueOf(member.otherVersion().version()) : "none";
  }

  private static String changeOf(ReleaseMember member) {
    if (!member.hasOtherVersion()) return "new";
    return (member.isChanged() ? "differs from version " : "same as version ")
        + member.otherVersion().version();
  }
}
