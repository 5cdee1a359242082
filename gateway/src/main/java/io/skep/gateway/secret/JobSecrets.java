package io.skep.gateway.secret;

import io.skep.domain.engine.Answer.JobsActivated;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.port.out.Reply;
import java.util.List;
import java.util.function.Consumer;

/// Fills secrets into the jobs of a partition's answer, at the slots that the partition names and
/// nowhere else. A job that cannot be filled reaches no worker: the partition is told to withhold
/// it.
@FunctionalInterface
public interface JobSecrets {

  /// Passes an answer on with its jobs filled, once, on any thread; at once if all values are
  /// cached. If jobs are left out, the answer says that there may be more.
  ///
  /// @param reply of which [#areIn] holds
  /// @param maxBytes how large the jobs may get together, by [ActivatedJob#answerBytes]
  void fill(Reply reply, int maxBytes, Consumer<Reply> next);

  /// Whether an answer has a job with secrets.
  static boolean areIn(Reply reply) {
    if (!(reply instanceof Reply.Answered(JobsActivated(List<ActivatedJob> jobs, _)))) return false;
    for (int i = 0; i < jobs.size(); i++) if (!jobs.get(i).secrets().isEmpty()) return true;
    return false;
  }
}
