package io.skep.domain.engine.kernel.audit;

import io.skep.domain.engine.Command;
import io.skep.domain.json.JsonObject;
import java.util.StringJoiner;

/// Builds the audit entries that commands declare in their [io.skep.domain.engine.CommandRules].
public final class AuditActions {
  private AuditActions() {}

  /// Returns the audit entry of a command that was rejected for a missing permission.
  ///
  /// @param command without envelopes
  public static Act tried(Command command) {
    Act act = command.rules().tried(command);
    if (act != null) return act;
    var kind = command.kind();
    return Act.on(Subject.PROCESS_INSTANCE, Verb.UNKNOWN, 0)
        .described(kind.isNamed() ? kind.valueType() + " " + kind.intent() : "");
  }

  /// Returns the audit entry of an update, described by the names of the members that it sets.
  public static Act updating(Subject subject, long key, JsonObject members) {
    var names = new StringJoiner(", ");
    for (int i = 0; i < members.size() && names.length() < Act.MOST_CHARS; i++)
      names.add(members.name(i));
    return Act.on(subject, Verb.UPDATE, key).described(names.toString());
  }
}
