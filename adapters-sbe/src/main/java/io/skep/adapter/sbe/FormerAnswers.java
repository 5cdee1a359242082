package io.skep.adapter.sbe;

import io.skep.adapter.sbe.schema.MessageHeaderDecoder;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Answer.JobsActivated;
import io.skep.domain.engine.process.job.secret.SecretCommand.Withheld;
import io.skep.domain.engine.process.job.secret.SecretCommand.WithholdJobs;
import io.skep.port.out.Reply;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/// Answers for members of an older version, which cannot read records that have grown since.
final class FormerAnswers {
  private static final int FIRST_WITH_JOB_EXTRAS = 7;

  private FormerAnswers() {}

  /// The schema version of the member that has encoded a well-formed request.
  static int versionOf(byte[] request) {
    return new MessageHeaderDecoder().wrap(new UnsafeBuffer(request), 0).version();
  }

  /// Converts a reply for a member with the given schema version. An older member has requested no
  /// leases, and cannot pass priorities and business IDs to its clients.
  static Reply readableBy(int version, Reply reply) {
    if (version >= FIRST_WITH_JOB_EXTRAS) return reply;
    if (reply instanceof Reply.Answered(Answer.ClusterVariableDescribed _))
      return new Reply.Answered(new Answer.Done(0));
    if (reply instanceof Reply.Answered(Answer.ExpressionEvaluated(var result, var warnings, _)))
      return new Reply.Answered(new Answer.ExpressionEvaluated(result, warnings));
    if (!(reply instanceof Reply.Answered(JobsActivated(var jobs, boolean truncated))))
      return reply;
    var plain =
        jobs.stream()
            .filter(job -> job.secrets().isEmpty())
            .map(job -> job.with(job.variables(), null))
            .toList();
    return new Reply.Answered(new JobsActivated(plain, truncated || plain.size() < jobs.size()));
  }

  /// Gives incidents to the jobs that [#readableBy] leaves out: an older gateway would hand out the
  /// references to their secrets as if they were values.
  ///
  /// @return `null` if there are none
  static @Nullable WithholdJobs unfillableBy(int version, Reply reply) {
    if (version >= FIRST_WITH_JOB_EXTRAS
        || !(reply instanceof Reply.Answered(JobsActivated(var jobs, _)))) return null;
    String problem =
        "Expected a gateway that fills in secrets, but an older one has asked for this job. Upgrade all gateways, then resolve the incident";
    var withheld =
        jobs.stream()
            .filter(job -> !job.secrets().isEmpty())
            .map(job -> new Withheld(job.key(), job.deadlineMs(), problem, false))
            .toList();
    return withheld.isEmpty() ? null : new WithholdJobs(withheld);
  }
}
