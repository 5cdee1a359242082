package io.skep.domain.engine.process.deployment;

import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.DeploymentCommand.FileRules;
import io.skep.domain.engine.process.deployment.DeploymentFiles.NewProcess;
import io.skep.domain.engine.process.deployment.DeploymentFiles.NewResource;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Chooses the [ModelRules] of new versions: those that the file selects, else those of the
/// request, else those of an earlier version with the same bytes, else the current ones.
///
/// The choice is `null` if it is inherited from a version that has stored none, because the
/// [UpgradeOrigin] may not have reached this partition yet.
@NullMarked
record RulesChoice(List<FileRules> requested, String tenantId, Turn turn) {
  @Nullable ModelRules of(NewProcess process) {
    if (turn.replays(Replayed.RULES_BY_ENTRY)) return null;
    ModelRules selected = selected(process.model().rules(), process.file());
    if (selected != null) return selected;
    ProcessTable processes = turn.state().processes();
    String id = process.model().bpmnProcessId();
    ProcessDefinition latest = processes.latest(id, tenantId);
    DeployedProcess same =
        find(
            latest == null ? null : latest.deployed(),
            processes.nextVersion(id, tenantId),
            version -> processes.deployed(id, version, tenantId),
            each -> isSame(each.resource(), process.file()));
    return same == null ? ModelRules.CURRENT : same.rules();
  }

  /// Also `null` for a file without decisions.
  @Nullable ModelRules of(NewResource resource) {
    if (turn.replays(Replayed.RULES_BY_ENTRY) || resource.decisions() == null) return null;
    ModelRules selected = selected(resource.decisions().rules(), resource.file());
    if (selected != null) return selected;
    ResourceTable resources = turn.state().resources();
    DeployedResource same =
        find(
            resources.latest(resource.kind(), resource.id(), tenantId),
            resources.nextVersion(resource.kind(), resource.id(), tenantId),
            version -> resources.version(resource.kind(), resource.id(), version, tenantId),
            each -> isSame(each.resource(), resource.file()));
    return same == null ? ModelRules.CURRENT : same.rules();
  }

  /// Whether the file or the request selects other rules than a version with the same bytes has.
  ///
  /// @param ofFile those that the file selects
  /// @param stored those that the version has stored
  boolean differs(@Nullable ModelRules ofFile, Resource file, @Nullable ModelRules stored) {
    ModelRules selected = turn.replays(Replayed.RULES_BY_ENTRY) ? null : selected(ofFile, file);
    return selected != null && selected != turn.rulesOf(stored);
  }

  /// Says which files select other rules than are requested for them; empty if none does.
  String contradictions(DeploymentFiles files) {
    var lines = new LinkedHashSet<String>();
    for (NewProcess each : files.processes())
      lines.add(contradiction(each.model().rules(), each.file()));
    for (NewResource each : files.resources())
      if (each.decisions() != null) lines.add(contradiction(each.decisions().rules(), each.file()));
    return String.join("", lines);
  }

  private String contradiction(@Nullable ModelRules ofFile, Resource file) {
    ModelRules ofRequest = selected(null, file);
    if (ofFile == null || ofRequest == null || ofFile == ofRequest) return "";
    return "\n'%s': the request has the rules %s, but the property '%s' selects %s. Change or remove the property"
        .formatted(file.name(), ofRequest.release(), ModelRules.PROPERTY, ofFile.release());
  }

  private @Nullable ModelRules selected(@Nullable ModelRules ofFile, Resource file) {
    if (ofFile != null) return ofFile;
    for (FileRules each : requested)
      if (each.resourceName().equals(file.name())) return each.rules();
    return null;
  }

  /// Searches the default version, and then the newest ones.
  private static <T> @Nullable T find(
      @Nullable T latest, int nextVersion, IntFunction<@Nullable T> versions, Predicate<T> test) {
    if (latest != null && test.test(latest)) return latest;
    int oldest = Math.max(1, nextVersion - ModelRules.SEARCHED_VERSIONS);
    for (int version = nextVersion - 1; version >= oldest; version--) {
      T earlier = versions.apply(version);
      if (earlier != null && test.test(earlier)) return earlier;
    }
    return null;
  }

  private static boolean isSame(Resource one, Resource other) {
    return Arrays.equals(one.content(), other.content());
  }
}
