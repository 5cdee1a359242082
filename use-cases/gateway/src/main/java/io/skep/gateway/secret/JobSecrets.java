package io.skep.gateway.secret;

import io.skep.domain.engine.Answer.JobsActivated;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.port.out.Reply;
import java.util.List;
import java.util.function.Consumer;

/// Inserts secrets into activated jobs before they reach a worker, only at the slots that the
/// partition names. A job whose secrets cannot be inserted reaches no worker: the gateway asks the
/// partition to withhold it.
@FunctionalInterface
public interface JobSecrets {

  /// Inserts the secrets, and calls `next` once, on any thread; immediately if all values are
  /// cached. If jobs are omitted, the answer says that there may be more.
  ///
  /// @param reply a reply for which [#areIn] is true
  /// @param maxBytes the limit on the total size of the jobs, by [ActivatedJob#answerBytes]
  void fill(Reply reply, int maxBytes, Consumer<Reply> next);

  /// Whether an answer has a job with secrets.
  static boolean areIn(Reply reply) {
    if (!(reply instanceof Reply.Answered(JobsActivated(List<ActivatedJob> jobs, _)))) return false;
    for (int i = 0; i < jobs.size(); i++) if (!jobs.get(i).secrets().isEmpty()) return true;
    return false;
  }
}
