package io.skep.bootstrap.security;

import io.skep.adapter.http.MonitoringSettings;
import io.skep.crypto.tls.Credentials;
import io.skep.crypto.tls.Identity;
import io.skep.port.out.OperatorLog;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Loads renewed certificates while the process runs, and warns before one expires.
///
/// Files are polled instead of watched: in a container they are links to directories that are
/// replaced, and network drives send no change notifications.
public final class CertificateWatch {
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  /// When to warn: this long before the end, or when a fifth of the time is left of one that is
  /// valid for less than ten weeks.
  private static final Duration NOTICE = Duration.ofDays(14);

  private static final int LAST_PART = 5;

  private static final Duration REMINDER = Duration.ofDays(1);

  private final List<Watched> all;
  private final OperatorLog log;
  private final InstantSource clock;
  private @Nullable Thread thread;

  /// @param certificates by what they are for, such as `gateway`
  public CertificateWatch(
      Map<String, Credentials> certificates, OperatorLog log, InstantSource clock) {
    this.all =
        certificates.entrySet().stream()
            .map(each -> new Watched(each.getKey(), each.getValue()))
            .toList();
    this.log = log;
    this.clock = clock;
  }

  /// Looks from now on. Does nothing without certificates.
  public synchronized void start() {
    if (all.isEmpty() || thread != null) return;
    // Of its own, since a drive that does not answer must hold up nothing else.
    thread = Thread.ofVirtual().name("certificates").start(this::run);
  }

  public synchronized void stop() {
    if (thread != null) thread.interrupt();
  }

  private void run() {
    try {
      while (true) {
        look();
        Thread.sleep(INTERVAL);
      }
    } catch (InterruptedException e) {
      // That is the stop.
    }
  }

  void look() {
    all.forEach(Watched::look);
  }

  private final class Watched {
    private final String use;
    private final Credentials credentials;

    /// What was wrong at the last look, `null` if nothing was.
    private @Nullable String wrong;

    private boolean told;
    private Instant remindedAt = Instant.MIN;

    /// Those that were looked at last, `null` before the first look.
    private @Nullable Identity seen;

    Watched(String use, Credentials credentials) {
      this.use = use;
      this.credentials = credentials;
    }

    void look() {
      renew();
      if (!credentials.identity().equals(seen)) {
        seen = credentials.identity();
        warnOfStrangers(seen);
      }
      warnOfTheEnd();
    }

    private void warnOfStrangers(Identity identity) {
      if (!use.equals(MonitoringSettings.MEMBERS) || !PublicAuthorities.areBehind(identity)) return;
      log.warn(
          "The cluster certificate was issued by a public certificate authority (CA), so any holder of a certificate from that CA is accepted as a cluster member. Use a private CA, or remove all certificates except the member's own from the file");
    }

    private void renew() {
      try {
        if (credentials.renew()) {
          remindedAt = Instant.MIN;
          log.info(
              "The certificate for %s was renewed: new connections use the certificate that expires at %s"
                  .formatted(use, credentials.identity().endsAt()));
        }
        wrong = null;
        told = false;
      } catch (RuntimeException e) {
        disapprove(String.valueOf(e.getMessage()));
      }
    }

    /// Warns only when a second check finds the same problem, because certificate and key are
    /// seldom written at the same time.
    private void disapprove(String why) {
      boolean isTheSame = why.equals(wrong);
      if (isTheSame && !told) {
        log.warn(
            "Expected to renew the certificate for %s, but the previous one, which expires at %s, stays in use: %s"
                .formatted(use, credentials.identity().endsAt(), why));
      }
      told = isTheSame;
      wrong = why;
    }

    private void warnOfTheEnd() {
      Instant now = clock.instant();
      Instant end = credentials.identity().endsAt();
      if (now.isBefore(end.minus(notice(end)))) return;
      if (!remindedAt.equals(Instant.MIN) && now.isBefore(remindedAt.plus(REMINDER))) return;
      remindedAt = now;
      log.warn(
          "The certificate for %s %s at %s: replace its files with a new certificate. They are reloaded every %d s"
              .formatted(
                  use, now.isBefore(end) ? "expires" : "expired", end, INTERVAL.toSeconds()));
    }

    private Duration notice(Instant end) {
      Instant start = credentials.identity().chain().getFirst().getNotBefore().toInstant();
      Duration part = Duration.between(start, end).dividedBy(LAST_PART);
      return part.compareTo(NOTICE) < 0 ? part : NOTICE;
    }
  }
}
