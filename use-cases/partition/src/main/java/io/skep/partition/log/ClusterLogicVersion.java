package io.skep.partition.log;

import io.skep.domain.encoding.SealedForm;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.envelope.CommandContext;
import io.skep.domain.engine.admin.envelope.Envelopes;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.port.out.LogCodec;
import io.skep.port.out.Membership;

/// Determines the engine's logic version for the entries that a leader writes: the newest version
/// that all brokers support. This keeps a cluster working during a rolling upgrade. Commands that
/// older brokers cannot run, or might run differently, are refused until all brokers are upgraded.
public final class ClusterLogicVersion {
  private static final int FIRST = 1;

  private final Membership membership;
  private final LogCodec codec;

  /// The newest logic version that has changed the partition's state; 0 if none has.
  private volatile int acted;

  public ClusterLogicVersion(Membership membership, LogCodec codec) {
    this.membership = membership;
    this.codec = codec;
  }

  /// Records the state's logic version. It never decreases: every replica of the log supports it.
  public void acted(int logicVersion) {
    if (logicVersion != acted) acted = logicVersion;
  }

  int version() {
    int newest = acted;
    if (newest == Engine.LOGIC_VERSION) return newest;
    // A silent broker may still run the version that wrote the log. A new log has no such version.
    return Math.max(
        newest, membership.commonLogicVersion(newest == 0 ? Engine.LOGIC_VERSION : newest));
  }

  /// The refusal for a command that must wait until all brokers are upgraded; otherwise `null`.
  ///
  /// @param encoded the command as it is written to the log
  public Answer refusal(Command command, byte[] encoded) {
    if (acted == Engine.LOGIC_VERSION) return null;
    int needed = logicNeeded(command, encoded);
    if (needed == FIRST || version() >= needed) return null;
    if (Envelopes.isNumbered(command)) return new Answer.NumberRefused();
    String name = SealedForm.nameOf(command.itself());
    return Rejection.untilUpgraded(
        command.itself() instanceof DeployResources ? "you deploy" : "a " + name);
  }

  private int logicNeeded(Command command, byte[] encoded) {
    // Each version accepts files that earlier versions reject.
    if (command.itself() instanceof DeployResources) return Engine.LOGIC_VERSION;
    int needed = CommandContext.logicNeeded(command);
    if (needed > FIRST) return needed;
    return codec.isReadByFirst(encoded) ? FIRST : FIRST + 1;
  }
}
