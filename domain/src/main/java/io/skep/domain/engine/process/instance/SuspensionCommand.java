package io.skep.domain.engine.process.instance;

import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.audit.Verb;
import io.skep.domain.engine.kernel.permission.CommandPermits;

/// Commands that suspend and resume process instances.
public sealed interface SuspensionCommand extends InstanceCommand {

  /// Suspends an instance until it is resumed. The instances that it has called keep running.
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

  /// Resumes a suspended instance where it stopped.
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
