package io.skep.adapter.connector.job;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.connector.core.Cluster;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.ConnectorFunctions;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.Redaction;
import io.skep.adapter.connector.core.SecretText;
import io.skep.adapter.connector.core.StoppedException;
import io.skep.adapter.connector.http.CallSpans;
import io.skep.adapter.connector.setting.ConnectorCore;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.kernel.trace.TraceContext;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.JobOutcome;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobTimeout;
import io.skep.domain.json.JsonObject;
import io.skep.port.out.CallSpan;
import io.skep.port.out.ConnectorMetrics;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import io.skep.port.out.SpanSink;
import io.skep.port.out.secret.SecretStore;
import java.util.Arrays;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One job, from its activation until the engine knows what came of it.
final class JobRun {
  /// For how long a job is taken. It is renewed while the job runs, so this is how soon another
  /// gateway gets the jobs of one that died, whatever time a call may take.
  static final long HOLD_MS = 30_000;

  private static final Logger LOG = LoggerFactory.getLogger(JobRun.class);
  private static final int RENEWALS_PER_HOLD = 3;
  private static final long UNAVAILABLE_BACKOFF_MS = 2_000;
  private static final long RESEND_MS = 500;
  private static final int MOST_SENDS = 60;

  /// What all jobs share.
  ///
  /// @param large places for jobs with large values
  record Shared(
      ConnectorCore core,
      Models models,
      Semaphore large,
      UndeliveredOutcomes undelivered,
      Refusals refusals,
      Ticker ticker,
      Scheduler scheduler,
      ConnectorMetrics metrics,
      SpanSink spans) {}

  private final ActivatedJob job;
  private final Outbound connector;
  private final Shared shared;
  private final Cluster cluster;
  private final Redaction redaction = new Redaction();
  private final CallProgress progress;
  private final ModelRules rules;
  private final FailureRule rule;
  private final CallMark mark;

  /// What an earlier activation of this job could not deliver.
  private final UndeliveredOutcomes.@Nullable Outcome earlier;

  private volatile long holdMs = HOLD_MS;
  private volatile boolean isOver;
  private volatile Scheduler.@Nullable Cancellable renewal;

  JobRun(ActivatedJob job, Outbound connector, Shared shared) {
    this.job = job;
    this.connector = connector;
    this.shared = shared;
    this.cluster = shared.core().cluster();
    mark = new CallMark(job, cluster);
    earlier = shared.undelivered().of(job.key(), job.retries());
    progress = earlier == null ? new CallProgress() : earlier.progress();
    rules = requireNonNull(job.rules());
    rule =
        new FailureRule(job, rules, progress, shared.refusals(), shared.ticker(), shared.metrics());
  }

  /// Waits until it is done. An interrupt gives the job back, unless its call may have had its
  /// effect.
  void run() {
    long startNanos = System.nanoTime();
    shared.metrics().jobBegan(job.type());
    ConnectorMetrics.Outcome outcome = ConnectorMetrics.Outcome.DROPPED;
    renewLater();
    try (var room = new Room(shared.large())) {
      ConnectorCore core = shared.core();
      var functions = new ConnectorFunctions(core.documents(), job.tenantId());
      var outcomes =
          new Outcomes(
              job,
              core.feel().by(rules),
              functions,
              redaction,
              progress,
              rule,
              core.settings().maxMessageBytes());
      outcome = tell(traced(() -> decide(outcomes, room)), outcomes);
    } finally {
      isOver = true;
      Scheduler.Cancellable due = renewal;
      if (due != null) due.cancel();
      shared.metrics().jobEnded(job.type(), outcome, System.nanoTime() - startNanos);
    }
  }

  private Decision traced(Supplier<Decision> work) {
    if (!shared.spans().isOn()) return work.get();
    TraceContext parent =
        TraceContext.parse(
            Work.header(job.customHeaders(), TraceContext.PARENT_HEADER),
            Work.header(job.customHeaders(), TraceContext.STATE_HEADER));
    var subject =
        new CallSpan.Job(
            job.key(), job.type(), job.tenantId(), job.processInstanceKey(), job.elementId());
    return CallSpans.during(shared.spans(), parent, subject, redaction, work);
  }

  /// @param isGivenBack whether the job is left to another try that does not count as a retry
  private record Decision(JobOutcome command, boolean isGivenBack) {}

  private Decision decide(Outcomes outcomes, Room room) {
    if (earlier != null) return new Decision(earlier.command(), false);
    try {
      return new Decision(work(outcomes, room), false);
    } catch (StoppedException _) {
      if (progress.hasSucceeded() || rule.isInDoubt()) {
        var stop = new ConnectorException("The gateway stopped before it had read the response");
        return new Decision(outcomes.failure(stop), false);
      }
      // With none, a retry policy would count this as a failure and have the job wait.
      return givenBack(
          Math.max(1, progress.retryAfterMs()), "The gateway that worked on the job has stopped");
    } catch (Models.UnavailableException | CallMark.UnavailableException e) {
      return givenBack(UNAVAILABLE_BACKOFF_MS, String.valueOf(e.getMessage()));
    } catch (ConnectorException e) {
      return new Decision(outcomes.failure(e), false);
    } catch (RuntimeException | StackOverflowError e) {
      // Not the exception itself: its causes' messages may have secrets as well.
      String what = redaction.of(e.toString());
      LOG.warn("Job {} of {} failed unexpectedly: {} at {}", job.key(), job.type(), what, trace(e));
      var fault = new ConnectorException("Expected the connector to work, but: " + what);
      return new Decision(outcomes.failure(fault), false);
    }
  }

  private static String trace(Throwable e) {
    return Arrays.stream(e.getStackTrace()).limit(12).toList().toString();
  }

  private Decision givenBack(long backoffMs, String message) {
    return new Decision(
        new FailJob(job.key(), job.retries(), backoffMs, message, JsonObject.empty()), true);
  }

  private JobOutcome work(Outcomes outcomes, Room room) {
    job.secretValues().forEach(redaction::add);
    if (outcomes.isAtMostOnce()) rule.allowOnce(mark);
    long wantedMs = outcomes.checkHeaders().toMillis();
    if (wantedMs > HOLD_MS) {
      holdMs = wantedMs;
      renew();
    }
    Models.Model model = shared.models().of(job);
    if (model.withPolicy().contains(job.elementId())) rule.expectRetryPolicy();
    DeclaredInputs declared = model.inputsOf(job.elementId());
    return outcomes.of(
        () -> {
          if (rule.isAtMostOnce()) mark.check(progress);
          JsonObject variables = declared.among(job.variables());
          room.claim(variables.text().length);
          Input input = declared.fill(variables, secrets());
          if (rules.has(Feature.CONNECTOR_FAILURE_RULE))
            connector.optionalTexts().forEach(target -> declared.checkText(input, target));
          var work =
              new Work(
                  job.key(),
                  job.tenantId(),
                  input,
                  redaction,
                  room,
                  job.customHeaders(),
                  progress,
                  rule,
                  job,
                  rules,
                  outcomes.step());
          try {
            new IntrinsicFunctions(shared.core(), work, connector.storesInput())
                .apply(declared.functions());
            progress.hint(UnresolvedInputs.hint(input));
            return connector.run(work);
          } catch (RuntimeException e) {
            // What a stop has broken is nothing for the model's error expression.
            if (Thread.currentThread().isInterrupted()) throw StoppedException.ofInterrupt();
            throw e;
          }
        });
  }

  /// What fills the secrets of this job in, or refuses them.
  private SecretText secrets() {
    SecretStore store = shared.core().secrets();
    if (!connector.storesInput()) return new SecretText(store, job.tenantId(), redaction);
    if (!job.secrets().isEmpty()) throw NoSecrets.refusal(job.secrets().getFirst().name());
    return new SecretText(new NoSecrets(store), job.tenantId(), redaction);
  }

  private void renewLater() {
    renewal =
        shared
            .scheduler()
            .schedule(
                holdMs / RENEWALS_PER_HOLD,
                () -> {
                  if (isOver) return;
                  renew();
                  renewLater();
                });
  }

  private void renew() {
    var _ =
        cluster
            .sendUnnamed(new UpdateJobTimeout(job.key(), holdMs), 0)
            .thenAccept(
                reply -> {
                  if (reply instanceof Reply.Answered(Rejection _)) rule.lose();
                });
  }

  private ConnectorMetrics.Outcome tell(Decision decision, Outcomes outcomes) {
    JobOutcome command = decision.command();
    Reply reply = deliver(command);
    if (reply instanceof Reply.Answered(Rejection rejection)
        && rejection.reason() != Rejection.Reason.NOT_FOUND
        && isStillOurs()) {
      // Such as variables that the instance has no room for. Left alone, the job would time out
      // and make its call again for ever.
      command = outcomes.failure(new InputException(rejection.message()));
      reply = deliver(command);
    }
    boolean isGone =
        reply instanceof Reply.Answered(Rejection rejection)
            && rejection.reason() == Rejection.Reason.NOT_FOUND;
    if (isGone || isAccepted(reply)) shared.undelivered().forget(job.key());
    if (!isAccepted(reply)) {
      LOG.debug(
          "Could not report the result of job {}: {}",
          job.key(),
          redaction.of(Cluster.reasonOf(reply)));
      return ConnectorMetrics.Outcome.DROPPED;
    }
    if (decision.isGivenBack() || rule.isReleased()) return ConnectorMetrics.Outcome.GIVEN_BACK;
    return switch (command) {
      case CompleteJob _ -> ConnectorMetrics.Outcome.COMPLETED;
      case ThrowError _ -> ConnectorMetrics.Outcome.BPMN_ERROR;
      case FailJob _ -> ConnectorMetrics.Outcome.FAILED;
    };
  }

  /// Not if the rejection was for the job's state: its instance is suspended, or its time was over.
  private boolean isStillOurs() {
    return isAccepted(send(new UpdateJobTimeout(job.key(), holdMs), () -> {}));
  }

  private static boolean isAccepted(Reply reply) {
    return reply instanceof Reply.Answered answered && !(answered.response() instanceof Rejection);
  }

  /// Keeps the outcome from the first setback on: the job may time out and be activated again while
  /// this is still trying.
  private Reply deliver(JobOutcome decided) {
    JobOutcome outcome = decided instanceof FailJob failure ? mark.closedBy(failure) : decided;
    return send(
        outcome,
        () -> {
          boolean mustNotRepeat = progress.hasSucceeded() || rule.isInDoubt();
          if (rule.isReleased() || (!mustNotRepeat && progress.retryAfterMs() == 0)) return;
          var kept = new UndeliveredOutcomes.Outcome(outcome, progress, job.retries());
          shared.undelivered().keep(job.key(), kept);
        });
  }

  /// Keeps trying through a change of leaders, since the call would have to be made again.
  private Reply send(JobCommand command, Runnable onSetback) {
    for (int sent = 1; ; sent++) {
      Reply reply = cluster.sendUnnamed(command, 0).join();
      if (!isAccepted(reply)) onSetback.run();
      if (!(reply instanceof Reply.Refused refused) || sent == MOST_SENDS) return reply;
      // A second failure could hit the next try of the job.
      if (command instanceof FailJob && !refused.reason().isCertainlyNotRun()) return reply;
      try {
        Thread.sleep(RESEND_MS);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        return reply;
      }
    }
  }
}
