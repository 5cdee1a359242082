package io.skep.domain.engine.admin.envelope;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.process.job.JobCommand.JobOutcome;
import org.jspecify.annotations.Nullable;

/// A command of which the record stream and the audit log say who asked for it. Only what people
/// change is worth that, see [io.skep.domain.engine.CommandKind#byPeople]. Steps that are left for
/// a later turn say it no longer.
///
/// @param command no [AttributedCommand] itself
/// @param username never empty
/// @param isClient whether the name is an application's, not a person's
/// @param audited what of its changes the audit log keeps: bits of
///   [io.skep.domain.engine.kernel.audit.Subject]. The gateway has decided that, so the settings of
///   replicas do not matter
/// @param tool the MCP tool that has sent it, for the audit log; empty if none has
public record AttributedCommand(
    Command command, String username, boolean isClient, int audited, String tool)
    implements Envelope {

  /// A command that no tool has sent.
  public AttributedCommand(Command command, String username, boolean isClient, int audited) {
    this(command, username, isClient, audited, "");
  }

  /// A command with a name for the records alone, as brokers without an audit log read it.
  public AttributedCommand(Command command, String username) {
    this(command, username, false, 0);
  }

  @Override
  public int sinceLogic() {
    if (!tool.isEmpty()) return Feature.AUDITED_TOOLS.sinceLogic();
    return isClient || audited != 0 ? Feature.AUDIT_LOG.sinceLogic() : 1;
  }

  /// The command itself if it is nothing that people change or that a permission may be lacking
  /// for, or if nobody had to say who they are.
  ///
  /// @param username `null` or empty if it is not known
  public static Command of(Command command, String username) {
    return isWanted(command, username) ? new AttributedCommand(command, username) : command;
  }

  /// The same for a name that was proved, so that the audit log may keep all of the command.
  ///
  /// @param command if it has a name already, this one takes its place
  /// @param tool empty if none has
  public static Command ofProved(Command command, String username, boolean isClient, String tool) {
    return ofProved(command, username, isClient, tool, false);
  }

  /// The same for a command that may have come from the console or the command line.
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
