package io.skep.domain.engine.process.instance;

import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.audit.Verb;
import io.skep.domain.engine.kernel.permission.CommandPermits;

/// Commands that suspend and resume process instances.
public sealed interface SuspensionCommand extends InstanceCommand {

  /// Keeps an instance from going on until it is resumed. Those that its call activities have made
  /// go on.
  record SuspendProcessInstance(long processInstanceKey) implements SuspensionCommand {
    private static final CommandKind KIND =
        CommandKind.toKey("PROCESS_INSTANCE", "SUSPEND", SuspendProcessInstance::processInstanceKey)
            .permissionOnInstance(CommandPermits.SUSPEND_INSTANCE)
            .audited(Subject.PROCESS_INSTANCE, Verb.SUSPEND)
            .runsWhileSuspended()
            .sizeNotCounted()
            .byPeople();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Has a suspended instance go on where it stopped.
  record ResumeProcessInstance(long processInstanceKey) implements SuspensionCommand {
    private static final CommandKind KIND =
        CommandKind.toKey("PROCESS_INSTANCE", "RESUME", ResumeProcessInstance::processInstanceKey)
            .permissionOnInstance(CommandPermits.SUSPEND_INSTANCE)
            .audited(Subject.PROCESS_INSTANCE, Verb.RESUME)
            .runsWhileSuspended()
            .sizeNotCounted()
            .byPeople();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
