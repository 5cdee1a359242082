package io.skep.adapter.connector.identity;

import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.StoppedException;
import io.skep.adapter.connector.core.TokenRequests;
import io.skep.adapter.connector.job.FailureRule;
import io.skep.adapter.connector.job.Input;
import io.skep.adapter.connector.job.ServiceCall.Response;
import io.skep.adapter.connector.job.Verdict;
import io.skep.adapter.connector.job.Work;
import io.skep.adapter.connector.setting.IdentitySettings.Grant;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The pod's identity in one cloud. All jobs share its credential, which is kept only in memory,
/// and renewed by the first job that finds it close to its expiry. Thread-safe.
public final class PodIdentity {
  private static final Logger LOG = LoggerFactory.getLogger(PodIdentity.class);

  /// How long before the expiry renewals begin, and the credential is used for the last time.
  private static final long RENEWAL_MARGIN_MS = Duration.ofMinutes(5).toMillis();

  private static final long USE_MARGIN_MS = Duration.ofMinutes(1).toMillis();
  private static final long RENEWAL_PAUSE_MS = Duration.ofSeconds(30).toMillis();
  private static final long LONGEST_LIFE_SECONDS = Duration.ofDays(1).toSeconds();

  private final Grant grant;
  private final Issuer issuer;
  private final InstantSource time;
  private final ReentrantLock renewal = new ReentrantLock();
  private volatile @Nullable Cached cached;

  private record Cached(Credential credential, long renewAtMs, long usableUntilMs) {}

  /// The right of one job to send the credential to one endpoint. For the job's thread.
  public final class Permit {
    private final Work work;

    private Permit(Work work) {
      this.work = work;
    }

    /// Sends a request with the credential, and once more with a new one if the provider refuses a
    /// cached one. The credentials are hidden in the job's failures.
    ///
    /// @throws ConnectorException from `request`, or with [TokenRequests#FAILED] if there is no
    ///   credential
    public Response send(Function<Credential, Response> request) {
      Cached before = cached;
      Credential credential = credential(null);
      Response response = request.apply(credential);
      boolean wasCached = before != null && before.credential().equals(credential);
      boolean isRefused =
          (response.status() == 401 || response.status() == 403)
              && work.progress().verdict() == Verdict.PERMANENT;
      return wasCached && isRefused ? request.apply(credential(credential)) : response;
    }

    private Credential credential(@Nullable Credential refused) {
      Cached known = usable(refused);
      var request = new FailureRule.Request(grant.keys(), true, false);
      Credential credential =
          known != null && time.millis() < known.renewAtMs()
              ? known.credential()
              : TokenRequests.send(() -> work.rule().call(request, () -> renew(work, refused)));
      credential.hideIn(work.redaction());
      return credential;
    }
  }

  PodIdentity(Grant grant, Issuer issuer, InstantSource time) {
    this.grant = grant;
    this.issuer = issuer;
    this.time = time;
  }

  /// Lets a job use the identity, if the operator allows it.
  ///
  /// @param endpoint the URL of the job's requests, without the API's own path
  /// @param authentication the inputs with which the job asks for the identity
  /// @throws InputException if the use is not allowed, or an input is wrong
  public Permit permit(Work work, String endpoint, Input authentication) {
    grant.require(work.tenantId(), endpoint);
    issuer.check(authentication);
    return new Permit(work);
  }

  private @Nullable Cached usable(@Nullable Credential refused) {
    Cached known = cached;
    if (known == null || known.credential().equals(refused)) return null;
    return time.millis() < known.usableUntilMs() ? known : null;
  }

  /// Jobs without a usable credential wait for another job's request, but only for one timeout, so
  /// that they do not queue up behind an issuer that is silent.
  private Credential renew(Work work, @Nullable Credential refused) {
    boolean isLocked = lock(usable(refused) == null ? Platform.TIMEOUT : Duration.ZERO);
    try {
      Cached known = usable(refused);
      if (known == null) return issue(work);
      boolean isDue = isLocked && time.millis() >= known.renewAtMs();
      return isDue ? issueOrKeep(work, known) : known.credential();
    } finally {
      if (isLocked) renewal.unlock();
    }
  }

  private boolean lock(Duration patience) {
    try {
      return renewal.tryLock(patience.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException _) {
      throw StoppedException.ofInterrupt();
    }
  }

  private Credential issueOrKeep(Work work, Cached known) {
    try {
      return issue(work);
    } catch (ConnectorException e) {
      if (time.millis() >= known.usableUntilMs()) throw e;
      LOG.warn(
          "Failed to renew the credential of the pod's identity, which is still valid: {}",
          work.redaction().of(String.valueOf(e.getMessage())));
      cached =
          new Cached(known.credential(), time.millis() + RENEWAL_PAUSE_MS, known.usableUntilMs());
      work.progress().answered(Verdict.SUCCESS, null);
      return known.credential();
    }
  }

  private Credential issue(Work work) {
    long askedAtMs = time.millis();
    Issuer.Issued issued = issuer.issue(work);
    long lifeMs = 1_000 * Math.clamp(issued.lifetime().toSeconds(), 0, LONGEST_LIFE_SECONDS);
    long endMs = askedAtMs + lifeMs;
    cached =
        new Cached(
            issued.credential(),
            endMs - Math.min(RENEWAL_MARGIN_MS, lifeMs / 2),
            endMs - Math.min(USE_MARGIN_MS, lifeMs / 4));
    return issued.credential();
  }
}
