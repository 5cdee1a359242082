package io.skep.domain.engine.process.incident;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.audit.Verb;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.process.element.PartKind;

/// What can be done with incidents.
public sealed interface IncidentCommand extends Command {

  /// Repeats the step that failed.
  ///
  /// @param withCurrentInputs whether the element's input mappings are evaluated again first. A job
  ///   without retries then gets one. Nothing changes if the mappings fail or cannot take effect.
  record ResolveIncident(long incidentKey, boolean withCurrentInputs) implements IncidentCommand {
    private static final CommandKind KIND =
        CommandKind.toKey("INCIDENT", "RESOLVE", ResolveIncident::incidentKey)
            .permissionOnPart(CommandPermits.UPDATE_INSTANCE, PartKind.INCIDENT)
            .audited(
                c ->
                    Act.on(Subject.INCIDENT, Verb.RESOLVE, c.incidentKey())
                        .described(c.withCurrentInputs() ? "with current inputs" : ""))
            .refusedWhileSuspended(PartKind.INCIDENT)
            .sizeNotCounted()
            .byPeople();

    /// A job keeps the inputs that its element started with.
    public ResolveIncident(long incidentKey) {
      this(incidentKey, false);
    }

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
