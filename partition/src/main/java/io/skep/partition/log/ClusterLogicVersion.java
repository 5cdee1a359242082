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

/// The behaviour of the engine for which a leader writes its entries: the newest one that all
/// brokers know. So a cluster goes on while it is upgraded, one broker after the other; what older
/// ones could not run, or might run in another way, has to wait until the last one is done.
public final class ClusterLogicVersion {
  private static final int FIRST = 1;

  private final Membership membership;
  private final LogCodec codec;

  /// The newest one that has had a part in the partition's state; 0 if none has.
  private volatile int acted;

  public ClusterLogicVersion(Membership membership, LogCodec codec) {
    this.membership = membership;
    this.codec = codec;
  }

  /// Takes what the state says, which never goes back: all who have the log know that behaviour.
  public void acted(int logicVersion) {
    if (logicVersion != acted) acted = logicVersion;
  }

  int version() {
    int newest = acted;
    if (newest == Engine.LOGIC_VERSION) return newest;
    // Whoever is silent may run the version that wrote the log. A new log was written by none.
    return Math.max(
        newest, membership.commonLogicVersion(newest == 0 ? Engine.LOGIC_VERSION : newest));
  }

  /// Why a command has to wait until all brokers are upgraded; `null` if it may go.
  ///
  /// @param encoded the command as it goes into the log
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
    // Each version takes files that those before refuse.
    if (command.itself() instanceof DeployResources) return Engine.LOGIC_VERSION;
    int needed = CommandContext.logicNeeded(command);
    if (needed > FIRST) return needed;
    return codec.isReadByFirst(encoded) ? FIRST : FIRST + 1;
  }
}
