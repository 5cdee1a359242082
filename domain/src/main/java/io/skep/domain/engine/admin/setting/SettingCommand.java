package io.skep.domain.engine.admin.setting;

import io.skep.domain.cluster.Destination;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.audit.Verb;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.kernel.setting.ClusterSetting;
import io.skep.domain.engine.process.audit.Context;
import io.skep.domain.engine.process.queue.Pauses;
import io.skep.domain.engine.process.queue.ProcessName;

/// Commands that change cluster settings.
public sealed interface SettingCommand extends Command {

  /// Pauses or resumes all work of a process, see [Pauses]. It is accepted under overload, because
  /// that is when it is needed. Repeating it changes nothing.
  record SetProcessPaused(ProcessName process, boolean isPaused) implements SettingCommand {
    private static final CommandKind KIND =
        CommandKind.<SetProcessPaused>to(
                "PROCESS_PAUSE", "SET", _ -> new Destination.Fixed(Routing.DEPLOYMENT_PARTITION))
            .permission(CommandPermits.SUSPEND_INSTANCE, c -> c.process().bpmnProcessId())
            .audited(
                SetProcessPaused::act,
                c -> new Context.OfSetting(c.process().tenantId(), c.process().bpmnProcessId()))
            .runsWhileSuspended()
            .sizeNotCounted()
            .endingWork()
            .byPeople()
            .naming("isPaused", "paused");

    private Act act() {
      return Act.on(
              Subject.RESOURCE, isPaused ? Verb.SUSPEND : Verb.RESUME, process.bpmnProcessId())
          .described("whole process");
    }

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Carries a value from partition 1 to another partition.
  ///
  /// @param id see [ClusterSetting#id]
  /// @param value in the setting's stored form
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record DistributeSetting(String id, byte[] value) implements SettingCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
