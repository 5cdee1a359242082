package io.skep.adapter.sbe;

import io.skep.adapter.sbe.schema.MessageHeaderDecoder;
import io.skep.domain.engine.Answer.JobsActivated;
import io.skep.port.out.Reply;
import org.agrona.concurrent.UnsafeBuffer;

/// Answers for members of an older version, which cannot read records that have grown since.
final class FormerAnswers {
  private static final int FIRST_WITH_JOB_EXTRAS = 7;

  private FormerAnswers() {}

  /// The schema version of the member that has encoded a well-formed request.
  static int versionOf(byte[] request) {
    return new MessageHeaderDecoder().wrap(new UnsafeBuffer(request), 0).version();
  }

  /// A reply as a member of a schema version can read it. It has asked for no leases, and has no
  /// way to tell its clients of priorities and business ids.
  static Reply readableBy(int version, Reply reply) {
    if (version >= FIRST_WITH_JOB_EXTRAS
        || !(reply instanceof Reply.Answered(JobsActivated(var jobs, boolean truncated))))
      return reply;
    var plain = jobs.stream().map(job -> job.with(job.variables(), null)).toList();
    return new Reply.Answered(new JobsActivated(plain, truncated));
  }
}
