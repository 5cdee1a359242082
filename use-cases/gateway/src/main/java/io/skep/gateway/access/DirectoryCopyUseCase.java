package io.skep.gateway.access;

import io.skep.domain.directory.Directory;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.engine.Rejection;
import io.skep.gateway.access.DirectoryFetcher.Result;
import io.skep.port.in.NodeStatus.Check;
import io.skep.port.in.directory.CopySettings;
import io.skep.port.in.directory.DirectoryCopy;
import io.skep.port.out.Clock;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/// Keeps this node's copy of the identity data (the directory), which authentication and permission
/// checks use, by polling partition 1 in rounds. Versions have no order, so only one round runs at
/// a time.
@Singleton
final class DirectoryCopyUseCase implements DirectoryCopy {
  static final long PAUSE_MS = 250;

  /// How long the last copy stays valid while partition 1 does not answer.
  static final long OUTAGE_MS = 3_600_000;

  /// How long the copy stays valid once the leader is known to have a newer version. A revocation
  /// thus takes effect within a second, even if the directory has to be loaded again.
  static final long OUTDATED_MS = 900;

  /// A shorter outage, such as an election, is not reported as a problem.
  static final long TROUBLE_MS = 10_000;

  /// Short, so that a leader that hangs does not hide the changes of its successor.
  private static final long TIMEOUT_MS = 1_000;

  /// The timeout after a failure, because a large directory may need more time.
  private static final long LONG_TIMEOUT_MS = 5_000;

  private static final long SHORTAGE_PAUSE_MS = 1_000;
  private static final String CHECK = "directory";

  private final CopySettings settings;
  private final DirectoryFetcher fetcher;
  private final DirectoryInitializer initializer;
  private final Scheduler scheduler;
  private final Clock clock;
  private final OperatorLog log;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

  private volatile @Nullable Directory current;
  private volatile @Nullable Directory last;
  private volatile long confirmedNanos;

  /// Why the last round has failed; empty if it has not.
  private volatile String failure = "";

  /// Why the initial entries were rejected permanently; empty if they were not.
  private volatile String rejection = "";

  /// Why this node cannot hold the directory; empty if it can.
  private volatile String shortage = "";

  private volatile boolean isNeeded;
  private volatile boolean isReady;

  // Used only by the current round.
  private Directory known = Directory.INITIAL;
  private boolean isInitialized;
  private boolean hasWarned;
  private List<CompletableFuture<Void>> served = List.of();

  // Guarded by this.
  private List<CompletableFuture<Void>> waiting = new ArrayList<>();
  private Scheduler.@Nullable Cancellable next;
  private boolean isStarted;
  private boolean isAsking;

  @Inject
  DirectoryCopyUseCase(
      CopySettings settings,
      DirectoryFetcher fetcher,
      DirectoryInitializer initializer,
      Scheduler scheduler,
      Clock clock,
      OperatorLog log) {
    this.settings = settings;
    this.fetcher = fetcher;
    this.initializer = initializer;
    this.scheduler = scheduler;
    this.clock = clock;
    this.log = log;
    isNeeded = settings.isRequired();
    isReady = !settings.isRequired();
    isInitialized = settings.initial().size() == 0;
  }

  @Override
  public void start() {
    if (!settings.isKept()) return;
    confirmedNanos = clock.nanoTime();
    synchronized (this) {
      isStarted = true;
    }
    begin();
  }

  @Override
  public void stop() {
    List<CompletableFuture<Void>> left;
    synchronized (this) {
      isStarted = false;
      if (next != null) next.cancel();
      left = takeWaiting();
    }
    left.forEach(each -> each.complete(null));
  }

  @Override
  public @Nullable Directory current() {
    return current;
  }

  @Override
  public @Nullable Directory last() {
    return last;
  }

  @Override
  public boolean isNeeded() {
    return isNeeded;
  }

  @Override
  public boolean awaitsFirstCopy() {
    return settings.isKept() && last == null;
  }

  @Override
  public CompletionStage<Void> refresh() {
    var done = new CompletableFuture<Void>();
    synchronized (this) {
      if (!isStarted) return CompletableFuture.completedFuture(null);
      waiting.add(done);
    }
    begin();
    return done;
  }

  @Override
  public void onChange(Runnable listener) {
    listeners.add(listener);
  }

  @Override
  public long outageMs() {
    return failure.isEmpty() || !isNeeded ? 0 : Math.max(1, ageMs());
  }

  @Override
  public List<Check> readiness() {
    if (!isReady && !shortage.isEmpty()) return List.of(new Check(CHECK, false, shortage));
    return isReady
        ? List.of()
        : List.of(new Check(CHECK, false, "users and permissions are not known yet"));
  }

  @Override
  public List<Check> health() {
    if (!shortage.isEmpty()) return List.of(new Check(CHECK, false, shortage));
    if (!rejection.isEmpty()) return List.of(new Check(CHECK, false, rejection));
    return outageMs() < TROUBLE_MS ? readiness() : List.of(new Check(CHECK, false, trouble()));
  }

  // ---- a round

  private void begin() {
    synchronized (this) {
      if (!isStarted || isAsking) return;
      isAsking = true;
      if (next != null) next.cancel();
      served = takeWaiting();
    }
    fetch();
  }

  private void fetch() {
    long timeoutMs = failure.isEmpty() ? TIMEOUT_MS : LONG_TIMEOUT_MS;
    fetcher.fetch(known, timeoutMs, this::outdated, this::fetched);
  }

  /// May be called on the thread of another fetch, but not after this round's fetch has continued.
  private void outdated() {
    if (current != null && ageMs() >= OUTDATED_MS) publish(null);
  }

  private void fetched(Result result) {
    switch (result) {
      case Result.Fetched(Directory directory) -> {
        known = directory;
        shortage = "";
        confirmed();
      }
      case Result.TooLarge(String message) -> {
        if (shortage.isEmpty()) log.error(message, null);
        shortage = message;
        isNeeded = true;
        publish(null);
        failed(message, SHORTAGE_PAUSE_MS);
      }

      case Result.Failed(Reply reply) -> failed(describe(reply), PAUSE_MS);
    }
  }

  private void confirmed() {
    if (isInitialized) accept();
    else initializer.send(known, this::initialized);
  }

  private void accept() {
    if (hasWarned) log.info("Users and permissions are up to date again");
    hasWarned = false;
    confirmedNanos = clock.nanoTime();
    failure = "";
    publish(known);
    isReady = true;
    end(PAUSE_MS);
  }

  private void initialized(Reply reply) {
    switch (reply) {
      case Reply.Answered(Rejection why) -> {
        rejection = "camunda.security.initialization was not applied: " + why.message();
        log.error(rejection, null);
      }
      case Reply.Answered _ -> {}
      case Reply.Refused refused -> {
        // A full disk must not lock out the users that existed before a restart.
        if (isInUse(known)) accept();
        else failed(refused.message(), PAUSE_MS);
        return;
      }
    }
    isInitialized = true;
    fetch();
  }

  private void failed(String why, long pauseMs) {
    failure = why;
    if (current != null && ageMs() >= OUTAGE_MS) {
      publish(null);
      hasWarned = false;
    }
    if (!hasWarned && outageMs() >= TROUBLE_MS) {
      hasWarned = true;
      log.warn(trouble());
    }
    end(pauseMs);
  }

  private void publish(@Nullable Directory directory) {
    Directory before = current;
    if (before == null ? directory == null : before.equals(directory)) return;
    if (directory != null) {
      isNeeded = settings.isRequired() || isInUse(directory);
      last = directory;
    }
    current = directory;
    for (Runnable listener : listeners) {
      try {
        listener.run();
      } catch (RuntimeException e) {
        log.error("Failed to notify a listener that users or permissions changed", e);
      }
    }
  }

  private void end(long pauseMs) {
    List<CompletableFuture<Void>> done;
    synchronized (this) {
      done = served;
      isAsking = false;
      if (isStarted) next = scheduler.schedule(waiting.isEmpty() ? pauseMs : 0, this::begin);
    }
    done.forEach(each -> each.complete(null));
  }

  private List<CompletableFuture<Void>> takeWaiting() {
    List<CompletableFuture<Void>> taken = waiting;
    waiting = new ArrayList<>();
    return taken;
  }

  private long ageMs() {
    return (clock.nanoTime() - confirmedNanos) / 1_000_000;
  }

  private String trouble() {
    return "Expected users and permissions from partition 1, but: %s. %s"
        .formatted(
            failure,
            current == null
                ? "Requests that depend on them are rejected"
                : "The last copy remains valid for %d more minutes"
                    .formatted(Math.max(0, OUTAGE_MS - ageMs()) / 60_000));
  }

  /// Whether the directory has any user or member, or more than the predefined authorizations.
  private static boolean isInUse(Directory directory) {
    return !directory.all(IdentityType.USER).isEmpty()
        || directory.authorizations().size() > Directory.INITIAL.authorizations().size()
        || !directory.members().isEmpty();
  }

  private static String describe(Reply reply) {
    return switch (reply) {
      case Reply.Refused refused -> refused.message();
      case Reply.Answered(Rejection why) -> why.message();
      case Reply.Answered answered ->
          "the response is a " + answered.response().getClass().getSimpleName();
    };
  }
}
