package io.skep.simulation;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.envelope.PermittedCommand;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobChanges;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.json.JsonObject;
import io.skep.port.out.Reply;
import java.util.List;
import java.util.SplittableRandom;

/// What workers do with jobs: most get done, some fail, take too long, or are forgotten.
final class Hands {
  private static final long TIMEOUT_MS = 6_000;

  private final Cluster cluster;
  private final SplittableRandom random;

  /// Whether all get done at once.
  private boolean diligent;

  Hands(Cluster cluster, SplittableRandom random) {
    this.cluster = cluster;
    this.random = random;
  }

  void beDiligent() {
    diligent = true;
  }

  /// @param gateway by which the job came, and by which its end is told
  void take(ActivatedJob job, GatewayProcess gateway) {
    cluster.history().delivered(job.key(), job.deadlineMs());
    int mood = diligent ? 9 : random.nextInt(10);
    // These come back, to another place in their queue.
    if (mood <= 2) {
      Command update = JobChanges.NONE.withPriority(mood - 1).of(job.key(), job.leaseToken());
      gateway.machine.schedule(0, () -> gateway.commands.send(update, TIMEOUT_MS, _ -> {}));
    }
    if (mood == 0) return;
    long workMs = mood == 1 ? 6_000 : random.nextInt(diligent ? 50 : 1_000);
    Command end = end(job, mood);
    Command own = PermittedCommand.of(end, Limits.of(job.deadlineMs()));
    gateway.machine.schedule(workMs, () -> gateway.commands.send(own, TIMEOUT_MS, ended(end)));
  }

  private Command end(ActivatedJob job, int mood) {
    JsonObject nothing = JsonObject.empty();
    if (mood == 2)
      // Half of them leave the back-off to a policy.
      return new FailJob(
          job.key(),
          random.nextInt(3),
          Math.max(0, random.nextInt(-1_500, 1_500)),
          "no",
          nothing,
          job.leaseToken());
    if (job.kind() == JobKind.AD_HOC_SUB_PROCESS)
      return new CompleteJob(
          job.key(), nothing, new JobResult(List.of(), true, mood == 3), job.leaseToken(), "");
    // What handles an error has nobody to handle its own.
    boolean mayThrow =
        Models.isGenerated(job.bpmnProcessId())
            || (job.bpmnProcessId().equals(Models.HANDLED) && !job.elementId().equals("repair"));
    return mood == 3 && mayThrow
        ? new ThrowError(job.key(), "code", "", nothing, job.leaseToken())
        : new CompleteJob(job.key(), nothing, null, job.leaseToken(), "");
  }

  private Reply.Listener ended(Command end) {
    return reply -> {
      if (reply instanceof Reply.Answered(Rejection(Rejection.Reason reason, String message, _))
          && reason == Rejection.Reason.FORBIDDEN)
        throw new AssertionError("a permitted worker was refused: " + message);
      if (end instanceof CompleteJob(long key, _, _, String token, _)
          && reply instanceof Reply.Answered(Answer.Done _))
        cluster.history().completionAcknowledged(key, token);
    };
  }
}
