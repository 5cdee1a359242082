package io.skep.domain.engine.process.deployment;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.DeploymentFiles.NewProcess;
import io.skep.domain.engine.process.deployment.DeploymentFiles.NewResource;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import io.skep.domain.expression.DecisionModel;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;

/// Assigns versions and keys to deployed resources, or finds the existing ones of unchanged files.
///
/// A file is unchanged if the default version has the same name, content and rules, and no later
/// version was deleted. If one file of a deployment has changed, all its files get a new version.
///
/// @param includesWithheld whether files are compared with the newest versions instead, which a
///   staged deployment does as well
record Versioning(
    long deploymentKey, String tenantId, boolean includesWithheld, RulesChoice rules, Turn turn) {

  boolean isUnchanged(DeploymentFiles files) {
    return files.processes().stream().allMatch(this::isUnchanged)
        && files.resources().stream().allMatch(this::isUnchanged)
        && (!(files.belongTogether() || includesWithheld) || cameTogether(files));
  }

  /// Whether the newest versions of all files come from the same deployment.
  private boolean cameTogether(DeploymentFiles files) {
    LongStream processes =
        files.processes().stream().map(this::latest).mapToLong(ProcessDefinition::deploymentKey);
    LongStream resources =
        files.resources().stream().mapToLong(file -> latest(file).deploymentKey());
    long[] deployments = LongStream.concat(processes, resources).distinct().toArray();
    return deployments.length == 1 && deployments[0] != 0;
  }

  private boolean isUnchanged(NewProcess process) {
    String id = process.model().bpmnProcessId();
    ProcessTable processes = turn.state().processes();
    ProcessDefinition latest = latest(process);
    return latest != null
        && processes.version(id, processes.nextVersion(id, tenantId) - 1, tenantId) != null
        && latest.deployed().resource().name().equals(process.file().name())
        && hasContent(process, latest.deployed());
  }

  /// Whether a version has the bytes and the rules that a process would get, under any file name.
  boolean hasContent(NewProcess process, DeployedProcess version) {
    return Arrays.equals(version.resource().content(), process.file().content())
        && !rules.differs(process.model().rules(), process.file(), version.rules())
        && (version.namesSecrets() || !namesSecrets(process));
  }

  /// Like [#hasContent(NewProcess, DeployedProcess)].
  boolean hasContent(NewResource resource, DeployedResource version) {
    return Arrays.equals(version.resource().content(), resource.file().content())
        && (resource.decisions() == null
            || !rules.differs(resource.decisions().rules(), resource.file(), version.rules()));
  }

  /// Whether the process refers to secrets. If its file was deployed before secrets were supported,
  /// the file now has another meaning and gets a new version.
  private boolean namesSecrets(NewProcess process) {
    return !turn.replays(Replayed.NO_SECRETS)
        && process.model().elements().stream()
            .map(element -> element.node().inputs())
            .anyMatch(inputs -> inputs != null && inputs.namesSecrets());
  }

  private boolean isUnchanged(NewResource resource) {
    DeployedResource latest = latest(resource);
    ResourceTable resources = turn.state().resources();
    int next = resources.nextVersion(resource.kind(), resource.id(), tenantId);
    return latest != null
        && resources.version(resource.kind(), resource.id(), next - 1, tenantId) != null
        && latest.resource().name().equals(resource.file().name())
        && hasContent(resource, latest)
        && (includesWithheld || !Rollouts.of(turn.state()).withholdsPartOf(latest.deploymentKey()))
        && (turn.replays(Replayed.SUPERSEDED_DECISIONS_AS_DUPLICATES)
            || resources.hasNewestDecisions(latest, includesWithheld));
  }

  private DeployedResource latest(NewResource resource) {
    ResourceTable resources = turn.state().resources();
    return includesWithheld
        ? resources.newest(resource.kind(), resource.id(), tenantId)
        : resources.latest(resource.kind(), resource.id(), tenantId);
  }

  private ProcessDefinition latest(NewProcess process) {
    ProcessTable processes = turn.state().processes();
    String id = process.model().bpmnProcessId();
    return includesWithheld ? processes.newest(id, tenantId) : processes.latest(id, tenantId);
  }

  /// The versions of a deployment, each list in the order of the files.
  record Deployed(List<DeployedProcess> processes, List<DeployedResource> resources) {}

  Versioning includingWithheld() {
    return new Versioning(deploymentKey, tenantId, true, rules, turn);
  }

  /// The versions with which [#isUnchanged] has compared the files.
  Deployed found(DeploymentFiles files) {
    return new Deployed(
        files.processes().stream().map(each -> latest(each).deployed().asDuplicate()).toList(),
        files.resources().stream().map(each -> latest(each).asDuplicate()).toList());
  }

  /// @param keys of existing versions: those of the processes, then those of the other files
  Deployed found(DeploymentFiles files, List<Long> keys) {
    int count = files.processes().size();
    State state = turn.state();
    return new Deployed(
        keys.stream()
            .limit(count)
            .map(key -> state.processes().deployed(key).asDuplicate())
            .toList(),
        keys.stream().skip(count).map(key -> state.resources().get(key).asDuplicate()).toList());
  }

  /// Creates a new version of each file.
  Deployed deploy(DeploymentFiles files) {
    return new Deployed(
        files.processes().stream().map(this::deploy).toList(),
        files.resources().stream().map(this::deploy).toList());
  }

  private DeployedProcess deploy(NewProcess process) {
    String id = process.model().bpmnProcessId();
    int version = turn.state().processes().nextVersion(id, tenantId);
    var deployed =
        new DeployedProcess(
            id,
            version,
            turn.nextKey(),
            process.file(),
            tenantId,
            false,
            namesSecrets(process),
            rules.of(process));
    Deployments.add(
        new ProcessDefinition(deployed, process.model(), deploymentKey, process.sharesFile()),
        turn);
    return deployed;
  }

  private DeployedResource deploy(NewResource resource) {
    DecisionModel model = resource.decisions();
    List<DeployedDecision> decisions =
        model == null ? List.of() : model.decisions().stream().map(this::number).toList();
    var deployed =
        new DeployedResource(
            resource.kind(),
            resource.id(),
            turn.state().resources().nextVersion(resource.kind(), resource.id(), tenantId),
            turn.nextKey(),
            model == null ? "" : model.name(),
            model == null ? "" : model.namespace(),
            resource.versionTag(),
            turn.reader().share(resource.file()),
            tenantId,
            deploymentKey,
            decisions,
            false,
            rules.of(resource));
    Deployments.add(deployed, turn);
    return deployed;
  }

  private DeployedDecision number(DecisionModel.Decision decision) {
    int version = turn.state().resources().nextDecisionVersion(decision.id(), tenantId);
    return new DeployedDecision(
        decision.id(), decision.name(), version, turn.nextKey(), decision.versionTag());
  }
}
