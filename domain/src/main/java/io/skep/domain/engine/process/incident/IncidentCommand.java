package io.skep.domain.engine.process.incident;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.process.audit.Subject;
import io.skep.domain.engine.process.audit.Verb;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.permission.CommandPermits;

/// What can be done with incidents.
public sealed interface IncidentCommand extends Command {

  /// Repeats the step that failed.
  record ResolveIncident(long incidentKey) implements IncidentCommand {
    private static final CommandKind KIND =
        CommandKind.toKey("INCIDENT", "RESOLVE", ResolveIncident::incidentKey)
            .permissionOnPart(CommandPermits.UPDATE_INSTANCE, PartKind.INCIDENT)
            .audited(Subject.INCIDENT, Verb.RESOLVE)
            .refusedWhileSuspended(PartKind.INCIDENT)
            .sizeNotCounted()
            .byPeople();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
