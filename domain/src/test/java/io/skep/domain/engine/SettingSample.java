package io.skep.domain.engine;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.json;

import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.engine.admin.backup.BackupCommand;
import io.skep.domain.engine.admin.clock.ClockCommand.MoveClock;
import io.skep.domain.engine.admin.clock.ClockSetting;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.admin.directory.DirectoryCommand.ConfigureGroupNames;
import io.skep.domain.engine.admin.setting.SettingCommand.SetProcessPaused;
import io.skep.domain.engine.admin.slot.SlotCommand;
import io.skep.domain.engine.kernel.permission.Need;
import io.skep.domain.engine.kernel.trace.ConfigureTracing;
import io.skep.domain.engine.kernel.trace.Sampling;
import io.skep.domain.engine.process.businessid.BusinessIdCommand.ConfigureUniqueness;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.DeploymentCommand.RaiseUpgradeOrigin;
import io.skep.domain.engine.process.job.type.JobTypeCommand.PauseJobType;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.domain.engine.process.usertask.listener.GlobalListener;
import io.skep.domain.engine.process.usertask.listener.GlobalListenerCommand.CreateGlobalListener;
import io.skep.domain.engine.process.usertask.listener.ListenerSource;
import io.skep.domain.engine.process.usertask.listener.TaskStep;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A change of a cluster setting and its expected effects. `ClusterSettingsTest` needs one for each
/// setting, and `CommandPermissionsTest` checks its permission.
///
/// @param need the permission for the change; `null` if clients cannot send it
public record SettingSample(
    String id, Command change, Reach reach, Purge purge, @Nullable Need need) {
  private static final GlobalListener LISTENER =
      new GlobalListener("audit", List.of(TaskStep.ALL), "audit", 3, false, 50, ListenerSource.API);

  public static final List<SettingSample> ALL =
      List.of(
          new SettingSample(
              "uniqueness", new ConfigureUniqueness(true), Reach.CLUSTER, Purge.KEEPS, null),
          new SettingSample(
              "job-types",
              new PauseJobType(TENANT, "pack", true),
              Reach.CLUSTER,
              Purge.RESETS,
              need(ResourceType.PROCESS_DEFINITION, PermissionType.SUSPEND_PROCESS_INSTANCE, "*")),
          new SettingSample(
              "clock", new MoveClock(new ClockSetting(false, 7)), Reach.ADDED, Purge.KEEPS, null),
          new SettingSample(
              "global-listeners",
              new CreateGlobalListener(LISTENER),
              Reach.CLUSTER,
              Purge.RESETS,
              need(ResourceType.GLOBAL_LISTENER, PermissionType.CREATE_TASK_LISTENER, "*")),
          new SettingSample(
              "cluster-variables",
              new CreateClusterVariable("limit", new byte[] {'5'}, "", true, json("{\"a\":1}")),
              Reach.CLUSTER,
              Purge.RESETS,
              need(ResourceType.CLUSTER_VARIABLE, PermissionType.CREATE, "limit")),
          new SettingSample(
              "tracing", new ConfigureTracing(Sampling.of(true, 1)), Reach.OWN, Purge.KEEPS, null),
          new SettingSample(
              "group-names", new ConfigureGroupNames(false), Reach.CLUSTER, Purge.KEEPS, null),
          new SettingSample(
              "identity", new BackupCommand.IdentifyCluster(), Reach.ADDED, Purge.KEEPS, null),
          new SettingSample(
              "rollouts",
              new DeployResources(List.of(FakeResources.SAMPLE), TENANT, true),
              Reach.CLUSTER,
              Purge.RESETS,
              need(ResourceType.RESOURCE, PermissionType.CREATE, "*")),
          new SettingSample(
              "upgrade-origin",
              new RaiseUpgradeOrigin(ModelRules.RELEASE_0_4),
              Reach.CLUSTER,
              Purge.KEEPS,
              null),
          new SettingSample(
              "process-pauses",
              new SetProcessPaused(new ProcessName(TENANT, "sample"), true),
              Reach.CLUSTER,
              Purge.RESETS,
              need(
                  ResourceType.PROCESS_DEFINITION,
                  PermissionType.SUSPEND_PROCESS_INSTANCE,
                  "sample")),
          new SettingSample(
              "slots", new SlotCommand.MoveSlots(2), Reach.CLUSTER, Purge.KEEPS, null));

  /// The partitions to which partition 1 sends a setting.
  enum Reach {
    CLUSTER,
    ADDED,
    OWN
  }

  enum Purge {
    KEEPS,
    RESETS
  }

  private static Need need(ResourceType type, PermissionType permission, String resourceId) {
    return new Need(new Permit(type, permission), resourceId);
  }
}
