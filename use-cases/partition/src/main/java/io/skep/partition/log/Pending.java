package io.skep.partition.log;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.deployment.DeploymentCommand;
import io.skep.port.out.BrokerClient.JobsAvailable;
import io.skep.port.out.Reply;

/// A command that has arrived and is not answered.
///
/// @param session who sent it, `null` if the partition itself did
/// @param limited whether it counts among those of which there may be only so many
public record Pending(
    Command command,
    byte[] encoded,
    JobsAvailable session,
    Reply.Listener listener,
    boolean limited,
    long arrivedNanos) {

  /// Whether the partition itself proposes it, again and again.
  public boolean isOwn() {
    return session == null;
  }

  boolean isEvaluation() {
    return command.kind().isEvaluation();
  }

  /// Models have to be read. What the partition itself has to do may go on and on.
  boolean mayTakeLong() {
    return isOwn() || isEvaluation() || command.itself() instanceof DeploymentCommand;
  }

  public void answer(Answer answer) {
    listener.onReply(new Reply.Answered(answer));
  }

  void refuse(Reply.Reason reason, String message, int leader) {
    listener.onReply(new Reply.Refused(reason, message, leader));
  }
}
