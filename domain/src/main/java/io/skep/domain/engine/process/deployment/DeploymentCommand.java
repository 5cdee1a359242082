package io.skep.domain.engine.process.deployment;

import io.skep.domain.cluster.Destination.Fixed;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.audit.Verb;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.limit.Footprint;
import java.util.List;

/// What can be done with definitions.
public sealed interface DeploymentCommand extends Command {

  /// Deploys files: all of them or none.
  ///
  /// @param tenantId whose they are, `<default>` if there are no tenants
  /// @param isStaged whether the new versions are withheld until they are rolled out or promoted
  /// @param fileRules for the files that are to get certain rules. A file must not select others
  /// @param isRelease whether the staged files become a
  ///   [io.skep.domain.engine.process.deployment.rollout.Release]. They then need no process
  /// @param wantsNotices whether the sender can read the notices of the answer, which a gateway
  ///   before release 0.6 cannot
  record DeployResources(
      List<Resource> resources,
      String tenantId,
      boolean isStaged,
      List<FileRules> fileRules,
      boolean isRelease,
      boolean wantsNotices)
      implements DeploymentCommand {
    private static final CommandKind KIND =
        CommandKind.<DeployResources>to(
                "DEPLOYMENT", "CREATE", _ -> new Fixed(Routing.DEPLOYMENT_PARTITION))
            .permissionOnAll(CommandPermits.DEPLOY)
            .audited(
                c ->
                    Act.on(Subject.RESOURCE, Verb.CREATE, 0)
                        .described(c.isStaged() ? "staged" : ""))
            .runsWhileSuspended()
            .size(Adds.FILES, c -> Footprint.ofFiles(c.resources()))
            .endingWork()
            .byPeople();

    /// A deployment that does not ask for a release.
    public DeployResources(
        List<Resource> resources, String tenantId, boolean isStaged, List<FileRules> fileRules) {
      this(resources, tenantId, isStaged, fileRules, false, false);
    }

    /// A deployment whose versions become the default at once.
    public DeployResources(List<Resource> resources, String tenantId) {
      this(resources, tenantId, false);
    }

    /// A deployment that requests no rules.
    public DeployResources(List<Resource> resources, String tenantId, boolean isStaged) {
      this(resources, tenantId, isStaged, List.of());
    }

    /// The same files, staged as a release.
    public DeployResources asRelease() {
      return new DeployResources(resources, tenantId, true, fileRules, true, true);
    }

    /// The same command for a sender that can read notices.
    public DeployResources withNotices() {
      return new DeployResources(resources, tenantId, isStaged, fileRules, isRelease, true);
    }

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// The rules that a deployment requests for one of its files.
  record FileRules(String resourceName, ModelRules rules) {}

  /// Records that a partition has run these rules before the upgrade: see [UpgradeOrigin]. Also a
  /// message between partitions.
  record RaiseUpgradeOrigin(ModelRules origin) implements DeploymentCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Brings what partition 1 deployed to another partition. A message between partitions.
  ///
  /// @param processes with the keys and versions that partition 1 gave them. One whose file has no
  ///   content has the file of the one before it
  record DistributeDeployment(long deploymentKey, List<DeployedProcess> processes)
      implements DeploymentCommand {
    private static final CommandKind KIND =
        CommandKind.ofMembers("DEPLOYMENT", "DISTRIBUTE").endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Brings decisions, forms and other files that partition 1 deployed to another partition. A
  /// message between partitions.
  ///
  /// @param resources with the keys and versions that partition 1 gave them
  record DistributeResources(long deploymentKey, List<DeployedResource> resources)
      implements DeploymentCommand {
    private static final CommandKind KIND =
        CommandKind.ofMembers("DEPLOYMENT", "DISTRIBUTE").endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Deletes a version of a process, of decisions, of a form or of another file. Instances of a
  /// process that run go on.
  ///
  /// @param resourceKey the key of the process definition, the decision requirements, the form or
  ///   the file
  /// @param drains whether a version with running instances is deleted also in a cluster that comes
  ///   from release 0.4; a gateway sends `true` unless it has found none
  record DeleteResource(long resourceKey, boolean drains) implements DeploymentCommand {
    private static final CommandKind KIND =
        CommandKind.toKey("RESOURCE_DELETION", "DELETE", DeleteResource::resourceKey)
            .permission(
                CommandPermits.DELETIONS,
                (gate, c) -> DeploymentPermissions.checkDeletion(gate, c.resourceKey()))
            .audited(Subject.RESOURCE, Verb.DELETE)
            .runsWhileSuspended()
            .sizeNotCounted()
            .endingWork()
            .byPeople();

    /// A deletion for which the cluster's [UpgradeOrigin] decides about running instances.
    public DeleteResource(long resourceKey) {
      this(resourceKey, false);
    }

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Deletes on another partition what partition 1 has deleted. A message between partitions.
  record DistributeDeletion(long resourceKey) implements DeploymentCommand {
    private static final CommandKind KIND =
        CommandKind.ofMembers("RESOURCE_DELETION", "DELETE").endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// A partition has all messages up to a number. Never comes from outside.
  record NoteDelivery(int partitionId, long upToNumber) implements DeploymentCommand {
    private static final CommandKind KIND = CommandKind.step();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Enough has been waited for other partitions. Never comes from outside.
  record EndDistribution(long deploymentKey) implements DeploymentCommand {
    private static final CommandKind KIND = CommandKind.step();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
