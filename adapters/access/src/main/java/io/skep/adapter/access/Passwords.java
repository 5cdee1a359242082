package io.skep.adapter.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.port.in.Access.Listener;
import io.skep.port.in.access.GatewayAudit;
import io.skep.port.out.Clock;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Verifies passwords with as few hashes as possible, since clients send them with every call.
///
/// A right password is hashed once for all who wait. It stays known while it is in use and the user
/// has the same hash. What is certainly wrong is not hashed at all: it is refused after the time
/// that a hash takes, so that it looks like any other wrong password.
final class Passwords {
  /// A password that has not been sent for this long is forgotten.
  static final long IDLE_MS = 15 * 60_000;

  /// Different passwords of one user that wait for their hash.
  static final int MAX_ATTEMPTS = 8;

  static final int MAX_REFUSALS = 1_000;

  /// The least time between two passes over all accounts, of which there may be very many.
  private static final long SWEEP_MS = 60_000;

  private static final int MAX_REMEMBERED_WRONG = 16;
  private static final String WRONG = "Invalid username or password";
  private static final String BUSY = "Too many failed sign-in attempts. Try again in a moment";

  private final Users users;
  private final Clock clock;
  private final HashQueue hashes;
  private final GatewayAudit audit;
  private final Fingerprints fingerprints = new Fingerprints();
  private final Map<String, Account> accounts = new ConcurrentHashMap<>();
  private final AtomicLong sweptAtMs = new AtomicLong();
  private final Semaphore refusals = new Semaphore(MAX_REFUSALS);

  /// What is known of the passwords that were sent for one hash of a user, by their fingerprints.
  private static final class Account {
    final PasswordHash hash;
    final Map<String, List<Listener>> attempts = new HashMap<>();
    final SequencedSet<String> wrong = new LinkedHashSet<>();
    @Nullable String right;
    long usedAtMs;
    volatile long triedAtMs;
    int failures;

    Account(PasswordHash hash, long nowMs) {
      this.hash = hash;
      triedAtMs = nowMs;
    }
  }

  private enum Verdict {
    RIGHT,
    WRONG,
    BUSY,
    PENDING
  }

  Passwords(Users users, Clock clock, HashQueue hashes, GatewayAudit audit) {
    this.audit = audit;
    this.users = users;
    this.clock = clock;
    this.hashes = hashes;
  }

  /// Does not wait.
  ///
  /// @param basic name and password in Base64
  void check(String basic, Listener listener) {
    String both;
    try {
      both = new String(Base64.getDecoder().decode(basic), UTF_8);
    } catch (IllegalArgumentException _) {
      listener.unknown("Expected a username and password in Base64");
      return;
    }
    int end = Math.max(0, both.indexOf(':'));
    String name = both.substring(0, end);
    String password = both.substring(Math.min(both.length(), end + 1));
    // The calling thread serves connections, and must not wait for a disk.
    if (users.isFresh()) check(users.lastSeen(name), password, listener);
    else Thread.startVirtualThread(() -> check(users.find(name), password, listener));
  }

  /// Drops what is known of the passwords of users who are gone or idle, unless that was done a
  /// moment ago. It only frees memory: each check looks the user up first. Does not wait.
  void sweep() {
    long nowMs = clock.nowMs();
    long lastMs = sweptAtMs.get();
    if (Math.abs(nowMs - lastMs) < SWEEP_MS || !sweptAtMs.compareAndSet(lastMs, nowMs)) return;
    if (accounts.isEmpty()) return;
    Thread.startVirtualThread(
        () ->
            accounts
                .entrySet()
                .removeIf(
                    each ->
                        nowMs - each.getValue().triedAtMs > IDLE_MS
                            || (!users.isIncomplete() && users.lastSeen(each.getKey()) == null)));
  }

  private void check(@Nullable User user, String password, Listener listener) {
    if (user == null) {
      if (users.isIncomplete()) listener.undecided(ConfiguredAccess.NO_DIRECTORY);
      else refuseLater("", listener);
      return;
    }
    switch (judge(user, password, listener)) {
      case RIGHT -> listener.identified(user.caller());
      case WRONG -> refuseLater(user.caller().name(), listener);
      case BUSY -> listener.undecided(BUSY);
      case PENDING -> {}
    }
  }

  private Verdict judge(User user, String password, Listener listener) {
    Account account = accountOf(user);
    String fingerprint = fingerprints.of(password);
    long nowMs = clock.nowMs();
    account.triedAtMs = nowMs;
    synchronized (account) {
      if (nowMs - account.usedAtMs > IDLE_MS) account.right = null;
      if (fingerprint.equals(account.right)) {
        account.usedAtMs = nowMs;
        return Verdict.RIGHT;
      }
      if (account.right != null || account.wrong.contains(fingerprint)) return Verdict.WRONG;
      List<Listener> waiting = account.attempts.get(fingerprint);
      if (waiting == null) {
        if (account.attempts.size() == MAX_ATTEMPTS) return Verdict.BUSY;
        // Users whose password is being guessed wait behind all others.
        int rank = account.failures + account.attempts.size();
        waiting = new ArrayList<>();
        account.attempts.put(fingerprint, waiting);
        hashes.add(rank, account.hash, password, fits -> hashed(user, account, password, fits));
      }
      waiting.add(listener);
      return Verdict.PENDING;
    }
  }

  private Account accountOf(User user) {
    Account known = accounts.get(user.caller().name());
    if (known != null && known.hash.isSameAs(user.password())) return known;
    sweep();
    return accounts.compute(
        user.caller().name(),
        (_, old) ->
            old != null && old.hash.isSameAs(user.password())
                ? old
                : new Account(user.password(), clock.nowMs()));
  }

  private void hashed(User user, Account account, String password, boolean fits) {
    String fingerprint = fingerprints.of(password);
    List<Listener> waiting;
    synchronized (account) {
      waiting = account.attempts.remove(fingerprint);
      if (fits) {
        account.right = fingerprint;
        account.usedAtMs = clock.nowMs();
        account.failures = 0;
      } else {
        account.failures = Math.min(account.failures + 1, 1_000_000);
        account.wrong.add(fingerprint);
        if (account.wrong.size() > MAX_REMEMBERED_WRONG) account.wrong.removeFirst();
      }
    }
    if (waiting == null) return;
    for (Listener listener : waiting)
      Thread.startVirtualThread(
          () -> {
            // Once more, since the line may have changed during the wait.
            if (fits) check(users.find(user.caller().name()), password, listener);
            else refuse(user.caller().name(), listener);
          });
  }

  /// @param username empty if there is no such user
  private void refuse(String username, Listener listener) {
    audit.failedSignIn(username);
    listener.unknown(WRONG);
  }

  private void refuseLater(String username, Listener listener) {
    if (!refusals.tryAcquire()) {
      listener.undecided(BUSY);
      return;
    }
    CompletableFuture.delayedExecutor(
            hashes.lastNanos(), TimeUnit.NANOSECONDS, Thread::startVirtualThread)
        .execute(
            () -> {
              refusals.release();
              refuse(username, listener);
            });
  }
}
