package io.skep.partition.replica;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Answer.JobsActivated;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.Outcome;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.instance.InstanceEvent.ResultAwaited;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.StreamJobs;
import io.skep.partition.jobs.JobNews;
import io.skep.partition.leader.DeferredRequests;
import io.skep.partition.log.Effect;
import io.skep.partition.log.Pending;
import io.skep.partition.log.Sequencer;
import io.skep.partition.log.Withheld;
import io.skep.port.out.Clock;
import io.skep.port.out.PartitionMetrics;
import java.util.ArrayList;
import java.util.List;

/// What there is to be said of the entry that is being applied. Answers are withheld until it is
/// committed. What tells that there are jobs, and answers to this partition itself, give nothing
/// away. They are said once all of the entry is applied: the commands that they prompt belong into
/// the next one.
///
/// To be used in turn only.
final class Answers {
  private final int partitionId;
  private final Clock clock;
  private final PartitionMetrics metrics;
  private final Sequencer sequencer;
  private final DeferredRequests deferred;
  private final RecentAnswers recent;
  private final JobNews jobNews;
  private final Withheld withheld;
  private final List<Runnable> prompting = new ArrayList<>();

  Answers(
      int partitionId,
      Clock clock,
      PartitionMetrics metrics,
      Sequencer sequencer,
      DeferredRequests deferred,
      RecentAnswers recent,
      JobNews jobNews,
      Withheld withheld) {
    this.partitionId = partitionId;
    this.clock = clock;
    this.metrics = metrics;
    this.sequencer = sequencer;
    this.deferred = deferred;
    this.recent = recent;
    this.jobNews = jobNews;
    this.withheld = withheld;
  }

  /// Collects what a turn has to say, to whoever asked and to those who have waited for it.
  ///
  /// @param pending who waits for the command, `null` if that is not this member's matter
  /// @param request the number of the command as a request
  void conclude(Pending pending, long request, Outcome outcome) {
    if (pending != null) {
      if (outcome.answer() == null) defer(pending, request, outcome);
      else if (outcome.answer() instanceof Answer.NumberRefused refused)
        answerAgain(pending, refused);
      else answer(pending, outcome.answer());
    }
    for (Outcome.Reply reply : outcome.replies()) {
      DeferredRequests.Waiting waiting = deferred.remove(reply.request());
      if (waiting != null) withheld.add(new AnswerToDeferred(waiting, reply.answer()));
    }
    for (long abandoned : outcome.abandoned()) {
      DeferredRequests.Waiting waiting = deferred.remove(abandoned);
      if (waiting != null) withheld.add(new AnswerToDeferred(waiting, null));
    }
    if (sequencer.isLeading()) jobNews.turned(outcome, prompting);
  }

  private void defer(Pending pending, long request, Outcome outcome) {
    deferred.add(request, pending);
    // Unless the result has come in the same turn.
    if (outcome.replies().isEmpty() || outcome.replies().getLast().request() != request) {
      for (Event event : outcome.events())
        if (event instanceof ResultAwaited awaited) withheld.add(new AwaitedInstance(awaited));
    }
    // It may be in vain if the lead was lost meanwhile.
    if (!sequencer.isLeading()) deferred.stop();
  }

  /// Gives a repeated command the answer of its first run, now or when there is one.
  private void answerAgain(Pending pending, Answer.NumberRefused refused) {
    RecentAnswers.Entry first = recent.find(pending.command());
    if (first == null) answer(pending, refused);
    else if (first.answer() != null) answer(pending, first.answer());
    else {
      deferred.add(first.request(), pending);
      if (!sequencer.isLeading()) deferred.stop();
    }
  }

  private void answer(Pending pending, Answer answer) {
    var ofCommand = new AnswerToCommand(pending, answer);
    if (pending.isOwn()) {
      prompting.add(ofCommand::release);
      return;
    }
    if (pending.command() instanceof ActivateJobs activate && !(answer instanceof Rejection)) {
      prompting.add(() -> jobNews.answering(activate, pending.session(), answer));
    }
    if (pending.command() instanceof StreamJobs stream) jobNews.answering(stream, answer);
    withheld.add(ofCommand);
  }

  /// Says what prompts commands.
  void prompt() {
    // It may bring the next command, but never an apply: the log calls from this one thread.
    for (int i = 0; i < prompting.size(); i++) prompting.get(i).run();
    prompting.clear();
  }

  private void answered(long arrivedNanos) {
    metrics.answered(partitionId, clock.nanoTime() - arrivedNanos);
  }

  /// What a command gets that was run in this entry.
  private final class AnswerToCommand implements Effect {
    private final Pending pending;
    private final Answer answer;

    AnswerToCommand(Pending pending, Answer answer) {
      this.pending = pending;
      this.answer = answer;
    }

    @Override
    public void release() {
      if (pending.command() instanceof StreamJobs stream
          && stream.streamId() != StreamJobs.NO_STREAM
          && answer instanceof JobsActivated activated)
        metrics.pushed(partitionId, activated.jobs().size());
      answered(pending.arrivedNanos());
      pending.answer(answer);
    }

    @Override
    public void withdraw() {
      sequencer.refuseInterrupted(pending);
    }
  }

  /// The key of an instance, which may be told once its creation is committed.
  private final class AwaitedInstance implements Effect {
    private final ResultAwaited awaited;

    AwaitedInstance(ResultAwaited awaited) {
      this.awaited = awaited;
    }

    @Override
    public void release() {
      deferred.awaits(awaited.request(), awaited.key());
    }
  }

  /// What a request gets that has waited for what happened in this entry.
  private final class AnswerToDeferred implements Effect {
    private final DeferredRequests.Waiting waiting;
    private final Answer answer;

    /// @param answer `null` if there will be none
    AnswerToDeferred(DeferredRequests.Waiting waiting, Answer answer) {
      this.waiting = waiting;
      this.answer = answer;
    }

    @Override
    public void release() {
      if (answer == null) {
        waiting.abandon();
        return;
      }
      answered(waiting.arrivedNanos());
      waiting.answer(answer);
    }

    @Override
    public void withdraw() {
      deferred.fail(waiting);
    }
  }
}
