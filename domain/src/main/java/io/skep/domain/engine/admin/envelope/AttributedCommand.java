package io.skep.domain.engine.admin.envelope;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.process.job.JobCommand.JobOutcome;
import org.jspecify.annotations.Nullable;

/// Wraps a command with its sender's name, for the record stream and the audit log. It is used
/// mainly for manual changes; see [io.skep.domain.engine.CommandKind#byPeople]. Follow-ups that are
/// deferred to a later turn lose the name.
///
/// @param command not another [AttributedCommand]
/// @param username never empty
/// @param isClient whether the name identifies an application rather than a person
/// @param audited the audited subjects, as a bit set of
///   [io.skep.domain.engine.kernel.audit.Subject]. The gateway decides this, so the replicas'
///   settings do not matter
/// @param tool the MCP tool that sent the command, for the audit log; empty if there is none
public record AttributedCommand(
    Command command, String username, boolean isClient, int audited, String tool)
    implements Envelope {

  /// Wraps a command that no MCP tool has sent.
  public AttributedCommand(Command command, String username, boolean isClient, int audited) {
    this(command, username, isClient, audited, "");
  }

  /// Wraps a command with a name for the records only.
  public AttributedCommand(Command command, String username) {
    this(command, username, false, 0);
  }

  /// Adds a name to a command that is a manual change or may lack a permission. Returns any other
  /// command unchanged, and also a command whose sender is unknown.
  ///
  /// @param username `null` or empty if it is not known
  public static Command of(Command command, String username) {
    return isWanted(command, username) ? new AttributedCommand(command, username) : command;
  }

  /// Like [#of], for an authenticated name, so that the audit log may record all subjects.
  ///
  /// @param command if it already has a name, `username` replaces that name
  /// @param tool the MCP tool that sent the command; empty if there is none
  public static Command ofProved(Command command, String username, boolean isClient, String tool) {
    return ofProved(command, username, isClient, tool, false);
  }

  /// Adds an authenticated name to a command that may come from the console or the command line.
  public static Command ofProved(
      Command command, @Nullable String username, boolean isClient, String tool, boolean isByHand) {
    if (username == null || username.isEmpty()) return command;
    boolean isManual = isByHand || !tool.isEmpty();
    boolean mayEndJobByHand = command.itself() instanceof JobOutcome && (isManual || !isClient);
    if (!mayEndJobByHand && !isWanted(command, username)) return command;
    int audited = mayEndJobByHand && isManual ? Subject.ALL : Subject.ALL & ~CommandContext.BY_HAND;
    return new AttributedCommand(Envelopes.withoutName(command), username, isClient, audited, tool);
  }

  private static boolean isWanted(Command command, String username) {
    if (username == null || username.isEmpty()) return false;
    return command.kind().isByPeople()
        || command instanceof AttributedCommand
        || PermittedCommand.in(command) != null;
  }
}
