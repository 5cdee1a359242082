package io.skep.partition.log;

import io.skep.domain.encoding.SealedForm;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.envelope.AttributedCommand;
import io.skep.domain.engine.admin.envelope.IdempotentCommand;
import io.skep.domain.engine.admin.envelope.NumberedCommand;
import io.skep.domain.engine.admin.envelope.PermittedCommand;
import io.skep.domain.engine.admin.envelope.TracedCommand;
import io.skep.domain.engine.operation.batch.BatchCommand.CreateBatch;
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
    if (command instanceof NumberedCommand) return new Answer.NumberRefused();
    String name = SealedForm.nameOf(command.itself());
    return Rejection.untilUpgraded(
        command.itself() instanceof DeployResources ? "you deploy" : "a " + name);
  }

  private int logicNeeded(Command command, byte[] encoded) {
    // Each version takes files that those before refuse.
    if (command.itself() instanceof DeployResources) return Engine.LOGIC_VERSION;
    if (command instanceof NumberedCommand numbered)
      return Math.max(
          Feature.NUMBERED_COMMANDS.sinceLogic(), logicNeeded(numbered.command(), encoded));
    if (command instanceof IdempotentCommand keyed)
      return Math.max(Feature.IDEMPOTENCY_KEYS.sinceLogic(), logicNeeded(keyed.command(), encoded));
    if (TracedCommand.isIn(command))
      return Math.max(Feature.TRACES.sinceLogic(), command.kind().sinceLogic());
    if (command instanceof AttributedCommand attributed && !attributed.tool().isEmpty())
      return Math.max(Feature.AUDITED_TOOLS.sinceLogic(), command.kind().sinceLogic());
    if (PermittedCommand.in(command) != null)
      return Math.max(Feature.PERMISSIONS.sinceLogic(), command.kind().sinceLogic());
    if (command instanceof AttributedCommand attributed && attributed.needsAuditLog())
      return Math.max(Feature.AUDIT_LOG.sinceLogic(), command.kind().sinceLogic());
    int since = command.itself().kind().sinceLogic();
    if (since > FIRST) return since;
    if (command.itself() instanceof CreateBatch create && create.work().hasReferenceOrSuspension())
      return 3;
    return codec.isReadByFirst(encoded) ? FIRST : FIRST + 1;
  }
}
