package io.skep.domain.engine.process.deployment;

import io.skep.domain.engine.Feature;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.DeploymentCommand.FileRules;
import io.skep.domain.engine.process.deployment.DeploymentFiles.NewProcess;
import io.skep.domain.engine.process.deployment.DeploymentFiles.NewResource;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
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
    if (!turn.has(Feature.VERSION_RULES)) return null;
    ModelRules selected = selected(process.model().rules(), process.file());
    if (selected != null) return selected;
    ProcessTable processes = turn.state().processes();
    String id = process.model().bpmnProcessId();
    ProcessDefinition latest = processes.latest(id, tenantId);
    if (latest != null && isSame(latest.deployed().resource(), process.file()))
      return latest.deployed().rules();
    int next = processes.nextVersion(id, tenantId);
    for (int version = next - 1; version >= oldestSearched(next); version--) {
      DeployedProcess earlier = processes.deployed(id, version, tenantId);
      if (earlier != null && isSame(earlier.resource(), process.file())) return earlier.rules();
    }
    return ModelRules.CURRENT;
  }

  /// Also `null` for a file without decisions.
  @Nullable ModelRules of(NewResource resource) {
    if (!turn.has(Feature.VERSION_RULES) || resource.decisions() == null) return null;
    ModelRules selected = selected(resource.decisions().rules(), resource.file());
    if (selected != null) return selected;
    ResourceTable resources = turn.state().resources();
    DeployedResource latest = resources.latest(resource.kind(), resource.id(), tenantId);
    if (latest != null && isSame(latest.resource(), resource.file())) return latest.rules();
    int next = resources.nextVersion(resource.kind(), resource.id(), tenantId);
    for (int version = next - 1; version >= oldestSearched(next); version--) {
      DeployedResource earlier =
          resources.version(resource.kind(), resource.id(), version, tenantId);
      if (earlier != null && isSame(earlier.resource(), resource.file())) return earlier.rules();
    }
    return ModelRules.CURRENT;
  }

  /// Whether the file or the request selects other rules than a version with the same bytes has.
  ///
  /// @param ofFile those that the file selects
  /// @param stored those that the version has stored
  boolean differs(@Nullable ModelRules ofFile, Resource file, @Nullable ModelRules stored) {
    ModelRules selected = turn.has(Feature.VERSION_RULES) ? selected(ofFile, file) : null;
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

  private static int oldestSearched(int nextVersion) {
    return Math.max(1, nextVersion - ModelRules.SEARCHED_VERSIONS);
  }

  private static boolean isSame(Resource one, Resource other) {
    return Arrays.equals(one.content(), other.content());
  }
}
