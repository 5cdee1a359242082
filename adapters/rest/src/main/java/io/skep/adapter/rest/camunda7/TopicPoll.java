package io.skep.adapter.rest.camunda7;

import io.skep.adapter.rest.http.Problems;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.YieldJobs;
import io.skep.http.Problem;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.JobActivation;
import io.skep.port.in.JobActivation.Receiver;
import io.skep.port.out.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Collects jobs of several types for one request. It first asks for one type after the other, so
/// that a backlog causes no surplus activations. If there are no jobs, it waits for all types at
/// once, and takes the jobs of the first that has any.
final class TopicPoll {
  private static final long NO_WAIT = -1;

  private final Source source;
  private final CommandGateway commands;
  private final UnaryOperator<Receiver> guard;

  /// Each has the jobs of one topic and partition.
  private final List<Batch> batches = new ArrayList<>();

  private @Nullable Round round;
  private int count;
  private long bytes;
  private boolean isStopped;

  record Batch(Topic topic, List<ActivatedJob> jobs) {}

  /// Activates the jobs of one topic, as [JobActivation#activate] does.
  interface Source {
    JobActivation.Request activate(
        Topic topic, ActivateJobs command, long waitMs, Receiver receiver);
  }

  /// @param guard puts the check of the caller's rights before a receiver
  TopicPoll(Source source, CommandGateway commands, UnaryOperator<Receiver> guard) {
    this.source = source;
    this.commands = commands;
    this.guard = guard;
  }

  /// Waits for jobs. The topics share the limits of their activations.
  ///
  /// @param waitMs 0 to return at once if there are none
  /// @throws Problem if an activation fails and there are no jobs
  List<Batch> collect(List<Topic> topics, int maxJobs, long waitMs) {
    Problem failure = null;
    for (int i = 0; i < topics.size() && failure == null && count() < maxJobs; i++)
      failure = new Round(List.of(topics.get(i))).run(maxJobs - count(), NO_WAIT);
    if (failure == null && count() == 0 && waitMs > 0)
      failure = new Round(topics).run(maxJobs, waitMs);
    synchronized (this) {
      if (failure != null && count == 0) throw failure;
      return List.copyOf(batches);
    }
  }

  private synchronized int count() {
    return count;
  }

  /// Makes [#collect] return with the jobs that it has.
  synchronized void stop() {
    isStopped = true;
    if (round != null) round.end.complete(null);
  }

  /// Stops, and makes the collected jobs available again, because they cannot reach the worker.
  void abandon() {
    List<Batch> lost;
    synchronized (this) {
      stop();
      lost = List.copyOf(batches);
      batches.clear();
    }
    // If this fails, the jobs become available when their locks expire.
    for (Batch batch : lost) commands.send(YieldJobs.of(batch.jobs()), 0, _ -> {});
  }

  /// Activations that run at the same time. Only the first one that has jobs may deliver.
  private final class Round {
    private final List<Topic> topics;
    private final CompletableFuture<@Nullable Problem> end = new CompletableFuture<>();
    private @Nullable Receiver winner;

    Round(List<Topic> topics) {
      this.topics = topics;
    }

    @Nullable Problem run(int maxJobs, long waitMs) {
      synchronized (TopicPoll.this) {
        if (isStopped) return null;
        round = this;
      }
      // A worker without any permitted process waits like the others, instead of asking again.
      if (topics.isEmpty()) end.completeOnTimeout(null, waitMs, TimeUnit.MILLISECONDS);
      var requests = new ArrayList<JobActivation.Request>();
      try {
        for (Topic topic : topics) {
          Receiver receiver = guard.apply(new TopicReceiver(topic));
          requests.add(
              source.activate(topic, topic.activation().withMaxJobs(maxJobs), waitMs, receiver));
        }
        return end.join();
      } finally {
        end.complete(null);
        requests.forEach(JobActivation.Request::cancel);
      }
    }

    private final class TopicReceiver implements Receiver {
      private final Topic topic;

      TopicReceiver(Topic topic) {
        this.topic = topic;
      }

      @Override
      public boolean onJobs(List<ActivatedJob> jobs) {
        long size = jobs.stream().mapToLong(ActivatedJob::answerBytes).sum();
        synchronized (TopicPoll.this) {
          if (end.isDone() || (winner != null && !winner.equals(this))) return false;
          if (count > 0 && bytes + size > topic.activation().maxBytes()) return false;
          winner = this;
          batches.add(new Batch(topic, List.copyOf(jobs)));
          count += jobs.size();
          bytes += size;
          return true;
        }
      }

      @Override
      public void onDone() {
        synchronized (TopicPoll.this) {
          // A topic also ends early, if the caller's permissions have changed. Waiting for the
          // other topics would leave its jobs unfetched until the timeout.
          if (winner == null || equals(winner)) end.complete(null);
        }
      }

      @Override
      public void onFailure(Reply reply) {
        synchronized (TopicPoll.this) {
          end.complete(Problems.ofFailure(reply));
        }
      }
    }
  }
}
