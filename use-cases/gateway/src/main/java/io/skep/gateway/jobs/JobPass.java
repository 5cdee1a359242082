package io.skep.gateway.jobs;

import io.skep.domain.cluster.Topology.Leadership;
import io.skep.domain.engine.Answer.JobsActivated;
import io.skep.domain.engine.Answer.ResourcesNeeded;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.kernel.permission.OnlyProcesses;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.YieldJobs;
import io.skep.gateway.secret.JobSecrets;
import io.skep.port.out.Reply;
import io.skep.port.out.Reply.Answered;
import io.skep.port.out.Reply.Reason;
import io.skep.port.out.Reply.Refused;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/// One request's way over some partitions. Runs inside its line's turnstile.
///
/// It asks one partition after the other, which gives the largest batches. If that turns out to be
/// slow, it continues in rounds of several partitions, which share the jobs that the request can
/// still take. After a round that was mostly in vain, a [JobSurvey] finds the partitions with jobs.
final class JobPass {
  /// How often a leader that was just learned of is asked at once.
  private static final int MOST_REDIRECTS = 3;

  /// For how long a pass asks one partition at a time.
  private static final long SEQUENTIAL_NANOS = 20_000_000;

  /// With fewer partitions left, asking them in parallel saves too little.
  private static final int MIN_PARALLEL = 4;

  /// The most partitions of one round. Each response can be as large as a message.
  static final int MAX_PARALLEL = 16;

  /// Other workers may take the jobs that a survey has found, again and again.
  private static final int MAX_SURVEYS = 3;

  private final JobLine line;
  private final JobRequest request;
  private final boolean full;
  private final long startNanos;

  /// The partitions that are still to be asked, in order.
  private final Deque<Integer> ahead = new ArrayDeque<>();

  /// Those that a survey has left open. They may hang, so they are asked only if no others had
  /// jobs.
  private final List<Integer> undecided = new ArrayList<>(0);

  /// What it waits for. Their shares add up to no more than the request can take.
  private final List<Question> open = new ArrayList<>(1);

  private PassRound round = new PassRound(0);

  /// The survey that it waits for, `null` if there is none.
  private JobSurvey survey;

  private int surveys;
  private int redirects;
  private boolean delivered;

  /// A partition had too much to do.
  private boolean exhausted;

  /// @param number what [PartitionNews] knows it by
  /// @param share how many jobs it asks for
  private record Question(int partitionId, Leadership asked, long number, int share) {}

  /// @param full whether these are all partitions, to be asked whatever is known of them; if not
  ///   they are only asked if that is still worth it when their turn comes
  JobPass(JobLine line, JobRequest request, int[] partitionIds, boolean full) {
    this.line = line;
    this.request = request;
    this.full = full;
    startNanos = line.outside().clock().nanoTime();
    for (int partitionId : partitionIds) ahead.add(partitionId);
  }

  JobRequest request() {
    return request;
  }

  boolean isFull() {
    return full;
  }

  boolean hasDelivered() {
    return delivered;
  }

  boolean isExhausted() {
    return exhausted;
  }

  /// Begins the next round or ends the pass, unless a response is outstanding.
  void goOn() {
    if (!open.isEmpty()) return;
    int width = isOver() ? 0 : width();
    if (width > 0 && isWorthSurveying(width)) {
      surveys++;
      survey = new JobSurvey(line, request.command, take(ahead.size()), this::surveyed);
      survey.start();
      return;
    }
    List<Integer> partitionIds = take(width);
    if (!partitionIds.isEmpty()) {
      beginRound(partitionIds);
    } else if (undecided.isEmpty() || delivered || isOver()) {
      line.passEnded(this);
    } else {
      ahead.addAll(undecided);
      undecided.clear();
      goOn();
    }
  }

  private boolean isParallel() {
    return ahead.size() >= MIN_PARALLEL
        && !request.isOdd()
        && line.outside().clock().nanoTime() - startNanos >= SEQUENTIAL_NANOS;
  }

  /// As many partitions as will fill the request, if they yield what those of the last round did.
  private int width() {
    if (!isParallel()) return 1;
    return Math.clamp(Math.ceilDiv(request.wanted(), round.jobsPerPartition()), 1, MAX_PARALLEL);
  }

  private boolean isWorthSurveying(int width) {
    return round.wasMostlyEmpty() && ahead.size() > width && surveys < MAX_SURVEYS && isParallel();
  }

  /// Removes the next partitions that can be asked from [#ahead].
  private List<Integer> take(int most) {
    var taken = new ArrayList<Integer>(most);
    while (taken.size() < most && !ahead.isEmpty()) {
      int partitionId = ahead.remove();
      PartitionNews news = line.news(partitionId);
      if (full ? news.leadership() != null : news.isWorthAsking()) taken.add(partitionId);
    }
    return taken;
  }

  private void surveyed(JobSurvey.Result result) {
    survey = null;
    round = new PassRound(0);
    exhausted |= result.exhausted();
    ahead.addAll(result.withJobs());
    undecided.addAll(result.undecided());
    goOn();
  }

  private void beginRound(List<Integer> partitionIds) {
    int count = partitionIds.size();
    round = new PassRound(count);
    int wanted = request.wanted();
    for (int i = 0; i < count; i++)
      ask(partitionIds.get(i), wanted / count + (i < wanted % count ? 1 : 0));
  }

  private boolean isOver() {
    return request.isCancelled()
        || request.isEnded()
        || request.expired
        || (delivered && request.wanted() <= 0);
  }

  private void ask(int partitionId, int share) {
    PartitionNews news = line.news(partitionId);
    var question = new Question(partitionId, news.leadership(), news.ask(), share);
    open.add(question);
    OnlyProcesses only = request.command.processes();
    send(question, only != null && only.areMany() ? OnlyProcesses.LEFT_OUT : only);
  }

  /// @param processes `null` for all
  private void send(Question question, OnlyProcesses processes) {
    ActivateJobs command = request.command.withMaxJobs(question.share());
    line.outside()
        .brokers()
        .send(
            question.asked().leader(),
            question.partitionId(),
            processes == null ? command : command.limitedTo(processes),
            line.outside().settings().requestTimeout().toMillis(),
            reply -> {
              if (JobSecrets.areIn(reply))
                line.outside()
                    .secrets()
                    .fill(reply, request.command.maxBytes(), filled -> receive(question, filled));
              else receive(question, reply);
            });
  }

  private void receive(Question question, Reply reply) {
    line.run(
        () -> {
          onReply(question, reply);
          line.wake();
        });
  }

  /// Does not wait for a leader that no longer leads: it may have stopped in the middle, and the
  /// answer might be as long in coming as the longest request may take.
  void leadersChanged() {
    if (survey != null) {
      survey.leadersChanged();
      return;
    }
    boolean changed = false;
    for (Question question : List.copyOf(open)) {
      Leadership now = line.news(question.partitionId()).leadership();
      if (question.asked().isSameAs(now)) continue;
      changed = true;
      open.remove(question);
      if (now != null && !isOver() && redirects++ < MOST_REDIRECTS)
        ask(question.partitionId(), question.share());
    }
    if (changed) goOn();
  }

  private void onReply(Question question, Reply reply) {
    if (!open.contains(question)) {
      // Came after all, to nobody.
      if (reply instanceof Answered(JobsActivated(var jobs, _)) && !jobs.isEmpty()) giveBack(jobs);
      return;
    }
    if (reply instanceof Answered(ResourcesNeeded(List<String> withJobs))) {
      OnlyProcesses own = request.command.processes().among(withJobs);
      if (own.ids().isEmpty()) onReply(question, new Answered(new JobsActivated(List.of(), false)));
      else send(question, own);
      return;
    }
    open.remove(question);
    int partitionId = question.partitionId();
    PartitionNews news = line.news(partitionId);
    switch (reply) {
      case Answered(JobsActivated(var jobs, boolean truncated))
          when jobs.isEmpty() && !truncated -> {
        news.foundNothing(question.number());
        round.addEmpty();
      }
      case Answered(JobsActivated(var jobs, boolean truncated)) -> {
        news.unsettled(question.number());
        if (!jobs.isEmpty()) handOver(jobs);
        round.addJobs(jobs.size());
        int rest = question.share() - jobs.size();
        // It may have more than its share, for which the others of the round may leave room.
        if (rest <= 0) ahead.add(partitionId);
        else if (truncated && !isOver() && news.leadership() != null) ask(partitionId, rest);
      }
      case Answered(Rejection _) -> {
        news.unsettled(question.number());
        request.fail(reply);
      }
      case Answered _ -> news.failed(question.number());
      case Refused(Reason reason, _, int leader) -> {
        news.failed(question.number());
        round.addEmpty();
        exhausted |= reason == Reason.RESOURCE_EXHAUSTED;
        if (reason == Reason.NOT_LEADER) {
          if (leader >= 0) line.outside().membership().correct(partitionId, leader);
          line.refresh();
          if (!isOver() && isElsewhere(news, question.asked()) && redirects++ < MOST_REDIRECTS)
            ask(partitionId, question.share());
        }
      }
    }
    goOn();
  }

  private static boolean isElsewhere(PartitionNews news, Leadership asked) {
    return news.leadership() != null
        && news.leadership().leader().nodeId() != asked.leader().nodeId();
  }

  private void handOver(List<ActivatedJob> jobs) {
    boolean taken = false;
    try {
      taken = request.deliver(jobs);
    } finally {
      if (taken) {
        delivered = true;
      } else {
        giveBack(jobs);
        request.end();
      }
    }
  }

  /// If this fails as well the jobs come back when their time is over.
  private void giveBack(List<ActivatedJob> jobs) {
    line.outside().commands().send(YieldJobs.of(jobs), 0, _ -> {});
  }
}
