package io.skep.adapter.connector.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.http.HostGuard;
import io.skep.adapter.connector.http.NoResponseException;
import io.skep.adapter.connector.http.RetryAfter;
import io.skep.adapter.connector.job.Refusals.Pause;
import io.skep.adapter.connector.job.Refusals.Wait;
import io.skep.crypto.digest.ContentDigest;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.time.Backoff;
import io.skep.port.out.ConnectorMetrics;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The one rule for the failures of all connectors, applied to one activation of a job.
///
/// - A temporary refusal is waited out with growing delays, without using a retry: first within the
///   job, then as its backoff. After [#PATIENCE_MS] it uses a retry.
/// - A request that has had its effect raises an incident.
/// - So do a permanent refusal, and a request that may have had its effect and is not repeatable,
///   unless the user has set a backoff or a retry policy.
/// - Any other failure uses a retry.
/// - With a [CallMark], a request that may have had its effect always raises an incident.
///
/// For a version without [Feature#CONNECTOR_FAILURE_RULE], each failed request uses a retry, and a
/// job waits only as its [FormerWait] says.
///
/// For the job's thread, except for [#lose].
public final class FailureRule {
  /// The sum of a job's delays from which a refusal uses a retry.
  static final long PATIENCE_MS = Duration.ofMinutes(10).toMillis();

  private static final Backoff BACKOFF = new Backoff(500, 60_000);

  /// A provider that names a delay knows its limit, so the delay grows only by this factor.
  private static final int MOST_GROWTH_OF_NAMED = 4;

  /// Without a named delay, one job that is always refused must not hold the others for long.
  private static final long LONGEST_GUESSED_PAUSE_MS = 5_000;

  /// A longer named delay raises an incident.
  private static final long LONGEST_NAMED_MS = Duration.ofDays(1).toMillis();

  /// For [FormerWait#ONCE], if the provider names no delay.
  private static final long FORMER_DELAY_MS = 1_000;

  private final ActivatedJob job;
  private final boolean isFormer;
  private final CallProgress progress;
  private final Refusals refusals;
  private final Ticker ticker;
  private final ConnectorMetrics metrics;
  private final long startMs;

  private Wait waited;
  private boolean hasRetryPolicy;

  /// `null` unless the task allows its call at most once.
  private @Nullable CallMark mark;

  /// The backoff with which the job continues to wait for its latest request; 0 if it does not.
  private long restMs;

  /// How many requests [#call] has been given.
  private int requests;

  private boolean isReleased;
  private volatile boolean isLost;

  /// What the rule needs to know of a request.
  ///
  /// @param credential names the provider and the account. Jobs of one tenant with the same text
  ///   share their pauses
  /// @param isRepeatable whether sending it twice does no harm
  /// @param keepsJob whether long delays are also spent within the job, because a new activation
  ///   would have to repeat earlier requests
  public record Request(
      String credential, boolean isRepeatable, boolean keepsJob, FormerWait formerWait) {
    /// A request that never waited in release 0.4.
    public Request(String credential, boolean isRepeatable, boolean keepsJob) {
      this(credential, isRepeatable, keepsJob, FormerWait.NEVER);
    }

    /// Without the credential.
    @Override
    public String toString() {
      return "Request";
    }
  }

  /// How a refused request waits under the rules of release 0.4.
  public enum FormerWait {
    NEVER,
    /// A job sends it again once after 429 or 503, if the delay is short.
    ONCE,
    /// The other jobs with its credential keep to a delay that the provider has named.
    SHARED_PAUSE
  }

  /// How a job fails.
  ///
  /// @param retries 0 raises an incident
  /// @param note precedes the job's error message; may be empty
  record Failure(int retries, long backoffMs, String note) {}

  FailureRule(
      ActivatedJob job,
      ModelRules rules,
      CallProgress progress,
      Refusals refusals,
      Ticker ticker,
      ConnectorMetrics metrics) {
    this.job = job;
    isFormer = !rules.has(Feature.CONNECTOR_FAILURE_RULE);
    hasRetryPolicy = job.typeHasRetryPolicy();
    this.progress = progress;
    this.refusals = refusals;
    this.ticker = ticker;
    this.metrics = metrics;
    startMs = ticker.nowMs();
    waited = refusals.take(job.key(), job.retries());
  }

  /// Sends a request, and sends it again after temporary refusals for as long as the job may wait.
  ///
  /// @param send sends it once, and reports the answer with [CallProgress#answered]. If it makes
  ///   further requests while it reads the answer, these decide the outcome and it is not sent
  ///   again
  /// @return what the last attempt returned
  /// @throws ConnectorException what the last attempt threw, or with the code of another job's
  ///   refusal if the credential is paused for too long
  public <T> T call(Request request, Supplier<T> send) {
    String credential =
        new ContentDigest()
            .add((job.tenantId() + " " + request.credential()).getBytes(UTF_8))
            .hash();
    boolean keepsJob = request.keepsJob() || progress.hasSucceeded();
    long endMs =
        keepsJob ? ticker.nowMs() + PATIENCE_MS : startMs + RetryAfter.LONG_PAUSE.toMillis();
    Wait before = waited;
    int number = ++requests;
    while (true) {
      restMs = 0;
      progress.begin(request.isRepeatable());
      if (!isFormer || request.formerWait() == FormerWait.SHARED_PAUSE)
        awaitEndOfPause(credential, endMs);
      try {
        T result = mark == null || request.isRepeatable() ? send.get() : sendMarked(mark, send);
        if (requests != number) return result;
        if (!waitOut(request, credential, endMs)) {
          // A job that advances, such as through the pages of a list, does not run out of patience.
          if (keepsJob && progress.verdict() == Verdict.SUCCESS) waited = before;
          return result;
        }
      } catch (ConnectorException e) {
        if (requests != number) throw e;
        if (progress.verdict() == null) judge(e);
        if (!waitOut(request, credential, endMs)) throw e;
      }
    }
  }

  private <T> T sendMarked(CallMark callMark, Supplier<T> send) {
    callMark.open();
    try {
      return send.get();
    } catch (RuntimeException e) {
      // A shutdown or a fault may have come after the request was sent.
      if (progress.verdict() == null && !(e instanceof ConnectorException))
        progress.answered(Verdict.UNKNOWN, null);
      throw e;
    }
  }

  private void judge(ConnectorException e) {
    if (HostGuard.REFUSED.equals(e.code())) progress.answered(Verdict.PERMANENT, e.code());
    if (!(e instanceof NoResponseException missing)) return;
    Verdict verdict =
        switch (missing.stage()) {
          case UNREACHABLE -> Verdict.DEFERRED;
          case NOT_SENT -> Verdict.FAILED;
          case SENT -> Verdict.UNKNOWN;
        };
    progress.answered(verdict, e.code());
  }

  private void awaitEndOfPause(String credential, long endMs) {
    while (true) {
      long nowMs = ticker.nowMs();
      Pause pause = refusals.pauseOf(credential, nowMs);
      if (pause == null) return;
      long pauseMs = pause.untilMs() - nowMs;
      if (sleep(withJitter(pauseMs), endMs)) continue;
      progress.answered(Verdict.BUSY, pause.code());
      progress.retryAfter(Duration.ofMillis(pauseMs));
      throw new ConnectorException(
          pause.code(),
          "Expected to call the provider, but calls are paused after its refusal with the code %s"
              .formatted(pause.code()));
    }
  }

  /// Whether the latest answer was a temporary refusal, and its delay is over.
  private boolean waitOut(Request request, String credential, long endMs) {
    if (isFormer) return waitOutAsBefore(request.formerWait(), credential);
    Verdict verdict = progress.verdict();
    long namedMs = progress.retryAfterMs();
    if (verdict == null || !verdict.isTemporary() || namedMs > LONGEST_NAMED_MS) return false;
    long grownMs = BACKOFF.afterPauses(waited.refusals());
    if (verdict == Verdict.BUSY) {
      long pauseMs = namedMs > 0 ? namedMs : Math.min(grownMs, LONGEST_GUESSED_PAUSE_MS);
      refusals.pause(credential, ticker.nowMs(), pauseMs, progress.code());
    }
    if (waited.totalMs() >= PATIENCE_MS) return false;
    long delayMs =
        withJitter(
            namedMs > 0 ? Math.clamp(grownMs, namedMs, namedMs * MOST_GROWTH_OF_NAMED) : grownMs);
    waited = waited.plus(1, delayMs);
    return sleep(delayMs, endMs);
  }

  private boolean waitOutAsBefore(FormerWait wait, String credential) {
    long namedMs = progress.retryAfterMs();
    String code = progress.code();
    if (wait == FormerWait.SHARED_PAUSE && namedMs > 0)
      refusals.pause(credential, ticker.nowMs(), Math.min(namedMs, LONGEST_NAMED_MS), code);
    boolean isBrieflyBusy =
        ("429".equals(code) || "503".equals(code))
            && !progress.hasSucceeded()
            && namedMs < RetryAfter.LONG_PAUSE.toMillis();
    if (wait != FormerWait.ONCE || !isBrieflyBusy || waited.refusals() > 0) return false;
    long delayMs = namedMs > 0 ? namedMs : FORMER_DELAY_MS;
    waited = waited.plus(1, delayMs);
    return sleep(delayMs, Long.MAX_VALUE);
  }

  /// Only adds, so that no request is sent before the time that the provider has named.
  private static long withJitter(long ms) {
    return ms + ThreadLocalRandom.current().nextLong(Math.min(ms, BACKOFF.longestMs()) / 4 + 1);
  }

  /// Spends a delay within the job if it ends in time, and otherwise leaves it to the backoff.
  ///
  /// @return whether the job may send now
  private boolean sleep(long ms, long endMs) {
    if (!isLost && ticker.nowMs() + ms < endMs) {
      metrics.jobWaits(job.type(), true);
      try {
        ticker.sleep(ms);
      } finally {
        metrics.jobWaits(job.type(), false);
      }
      if (!isLost) return true;
    }
    restMs = ms;
    return false;
  }

  /// Notes that the job was canceled or suspended, so that a waiting request is not sent. A job
  /// whose call has succeeded finishes its work.
  void lose() {
    if (!progress.hasSucceeded()) isLost = true;
  }

  /// Notes that the model gives the job a retry policy.
  void expectRetryPolicy() {
    hasRetryPolicy = true;
  }

  /// Notes that the task allows its call at most once.
  void allowOnce(CallMark callMark) {
    mark = callMark;
  }

  /// Whether the task allows its call at most once. The connector must then send the request that
  /// does the task's work as not repeatable.
  public boolean isAtMostOnce() {
    return mark != null;
  }

  /// Whether no retry may follow, whatever the model's backoff, policy or error expression says.
  boolean forbidsRetry() {
    return isAtMostOnce() && isInDoubt();
  }

  /// Whether the job must not be given back, because its latest request may have changed something.
  boolean isInDoubt() {
    return (!isFormer || isAtMostOnce()) && progress.isInDoubt();
  }

  /// Decides how the job fails, if its error expression does not.
  ///
  /// @param modelBackoffMs the header `retryBackoff`; 0 for none
  Failure failure(ConnectorException e, long modelBackoffMs) {
    isReleased = false;
    String doubt = isInDoubt() ? CallProgress.IN_DOUBT : "";
    if (e instanceof InputException || progress.hasSucceeded() || forbidsRetry())
      return new Failure(0, 0, doubt);
    if (isFormer) return retry(modelBackoffMs, "");
    Verdict verdict = progress.verdict();
    if ((isInDoubt() || verdict == Verdict.PERMANENT) && modelBackoffMs == 0 && !hasRetryPolicy)
      return new Failure(0, 0, doubt);
    if (progress.retryAfterMs() > LONGEST_NAMED_MS)
      return new Failure(0, 0, doubt + "The provider asks for a delay of more than a day. ");
    if (restMs > 0 && job.retries() > 0) return release(Math.max(restMs, modelBackoffMs));
    return retry(
        modelBackoffMs,
        verdict != null && verdict.isTemporary() ? "The provider is still unavailable. " : doubt);
  }

  private Failure retry(long modelBackoffMs, String note) {
    int retries = Math.max(0, job.retries() - 1);
    return new Failure(
        retries, retries == 0 ? 0 : Math.max(modelBackoffMs, progress.retryAfterMs()), note);
  }

  private Failure release(long backoffMs) {
    isReleased = true;
    refusals.keep(job.key(), waited.plus(0, backoffMs - restMs));
    return new Failure(
        job.retries(),
        backoffMs,
        "Waiting %d s for the provider, without using a retry. "
            .formatted(Math.ceilDiv(backoffMs, 1_000)));
  }

  /// Whether the latest [#failure] only continues a wait.
  boolean isReleased() {
    return isReleased;
  }
}
