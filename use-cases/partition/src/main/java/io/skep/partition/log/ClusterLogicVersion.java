package io.skep.partition.log;

import io.skep.domain.cluster.PreviousRelease;
import io.skep.domain.encoding.SealedForm;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.port.out.Membership;

/// Determines the engine's logic version for the entries that a leader writes: the newest version
/// that all brokers support. This keeps a cluster working during a rolling upgrade. Commands that
/// older brokers cannot run, or might run differently, are refused until all brokers are upgraded.
public final class ClusterLogicVersion {
  private final Membership membership;

  /// The newest logic version that has changed the partition's state; 0 if none has.
  private volatile int acted;

  public ClusterLogicVersion(Membership membership) {
    this.membership = membership;
  }

  /// Records the state's logic version. It never decreases: every replica of the log supports it.
  public void acted(int logicVersion) {
    if (logicVersion != acted) acted = logicVersion;
  }

  int version() {
    int newest = acted;
    if (newest == Engine.LOGIC_VERSION) return newest;
    // A silent broker may still run the previous release, unless the log is new.
    int ofSilent = newest == 0 ? Engine.LOGIC_VERSION : PreviousRelease.LOGIC_VERSION;
    return Math.max(PreviousRelease.LOGIC_VERSION, membership.commonLogicVersion(ofSilent));
  }

  /// The refusal for a command that must wait until all brokers are upgraded; otherwise `null`.
  public Answer refusal(Command command) {
    if (acted == Engine.LOGIC_VERSION) return null;
    // Each version accepts files that earlier versions reject.
    boolean isDeployment = command.itself() instanceof DeployResources;
    if (version() >= (isDeployment ? Engine.LOGIC_VERSION : command.kind().sinceLogic()))
      return null;
    return Rejection.untilUpgraded(
        isDeployment ? "you deploy" : "a " + SealedForm.nameOf(command.itself()));
  }
}
