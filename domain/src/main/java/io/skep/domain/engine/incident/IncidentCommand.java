package io.skep.domain.engine.incident;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;

/// What can be done with incidents.
public sealed interface IncidentCommand extends Command {

  /// Repeats the step that failed.
  record ResolveIncident(long incidentKey) implements IncidentCommand {
    private static final CommandKind KIND =
        CommandKind.toKey("INCIDENT", "RESOLVE", ResolveIncident::incidentKey).byPeople();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
