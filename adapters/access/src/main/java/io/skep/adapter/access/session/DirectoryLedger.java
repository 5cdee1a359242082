package io.skep.adapter.access.session;

import io.skep.domain.directory.Directory;
import io.skep.domain.directory.SessionRegister.SessionKey;
import io.skep.domain.directory.SessionRegister.SignOut;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.directory.DirectoryCommand.EndSession;
import io.skep.domain.engine.admin.directory.DirectoryCommand.OfferSessionKey;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.directory.DirectoryCopy;
import io.skep.port.in.session.SignInException;
import io.skep.port.in.session.SignInException.Reason;
import io.skep.port.out.Clock;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the keys of sessions and their sign-outs in the directory, on the first partition. Its
/// methods may wait for that, and throw [SignInException] where it is not known.
final class DirectoryLedger {
  private static final Logger LOG = LoggerFactory.getLogger(DirectoryLedger.class);

  /// A key seals for so long, unless sessions may be idle for longer, and opens for twice as long.
  static final long KEY_MS = 24 * 3_600_000L;

  static final long RETRY_MS = 5_000;
  private static final long TIMEOUT_MS = 3_000;
  private static final int MAX_PENDING = 1_000;

  private final DirectoryCopy copy;
  private final CommandGateway commands;
  private final Scheduler scheduler;
  private final Clock clock;
  private final long keyMs;

  /// Sign-outs that the first partition has not taken yet, by their sessions.
  private final Map<String, SignOut> pending = new ConcurrentHashMap<>();

  DirectoryLedger(
      DirectoryCopy copy,
      CommandGateway commands,
      Scheduler scheduler,
      Clock clock,
      Duration idleTimeout) {
    this.copy = copy;
    this.commands = commands;
    this.scheduler = scheduler;
    this.clock = clock;
    keyMs = Math.max(KEY_MS, idleTimeout.toMillis());
  }

  /// The key for what is sealed now. The first gateway that needs a new one makes it.
  SessionKey currentKey() {
    SessionKey known = newest();
    if (known != null && ageMs(known) < keyMs) return known;
    var offer =
        new OfferSessionKey(Seals.random(9), Seals.random(32), known == null ? "" : known.id());
    String failure = failureOf(commands.ask(offer, TIMEOUT_MS).join());
    if (failure == null) refresh();
    SessionKey key = newest();
    if (key != null && opens(key)) return key;
    throw unavailable(failure == null ? "it has not arrived yet" : failure);
  }

  /// `null` if there is none, or no longer.
  @Nullable SessionKey key(String id) {
    SessionKey key = find(id);
    if (key == null) {
      // Another gateway may just have made it.
      refresh();
      key = find(id);
    }
    return key != null && opens(key) ? key : null;
  }

  boolean hasEnded(String sessionId) {
    return pending.containsKey(sessionId)
        || directory().sessions().signOuts().stream()
            .anyMatch(each -> each.sessionId().equals(sessionId));
  }

  /// Holds here at once. If the first partition does not take it, it is sent again until it does.
  void end(SignOut signOut) {
    boolean isKept = pending.size() < MAX_PENDING;
    if (isKept) pending.put(signOut.sessionId(), signOut);
    String failure = deliver(signOut).join();
    if (failure != null)
      LOG.warn(
          "Partition 1 could not record a sign-out: {}. {}",
          failure,
          isKept
              ? "Other gateways apply the sign-out once it is recorded"
              : "The session ends when its idle timeout expires");
  }

  /// @return why it has failed, `null` if it has not
  private CompletableFuture<@Nullable String> deliver(SignOut signOut) {
    var outcome = new CompletableFuture<@Nullable String>();
    commands.send(
        new EndSession(signOut.sessionId(), signOut.untilMs()),
        TIMEOUT_MS,
        reply -> {
          String failure = failureOf(reply);
          var _ =
              copy.refresh()
                  .thenRun(
                      () -> {
                        forgetOrRepeat(signOut);
                        outcome.complete(failure);
                      });
        });
    return outcome;
  }

  private void forgetOrRepeat(SignOut signOut) {
    Directory now = copy.current();
    boolean isKnown =
        now != null
            && now.sessions().signOuts().stream()
                .anyMatch(each -> each.sessionId().equals(signOut.sessionId()));
    if (isKnown || clock.nowMs() >= signOut.untilMs()) pending.remove(signOut.sessionId());
    else if (pending.containsKey(signOut.sessionId()))
      scheduler.schedule(
          RETRY_MS,
          () -> {
            var _ = deliver(signOut);
          });
  }

  private static @Nullable String failureOf(Reply reply) {
    return switch (reply) {
      case Reply.Answered(Rejection why) -> why.message();
      case Reply.Answered _ -> null;
      case Reply.Refused refused -> refused.message();
    };
  }

  private @Nullable SessionKey newest() {
    List<SessionKey> keys = directory().sessions().keys();
    return keys.isEmpty() ? null : keys.getFirst();
  }

  private @Nullable SessionKey find(String id) {
    for (SessionKey key : directory().sessions().keys()) if (key.id().equals(id)) return key;
    return null;
  }

  /// So a key from an old backup or disk is of no use.
  private boolean opens(SessionKey key) {
    return ageMs(key) < 2 * keyMs;
  }

  private long ageMs(SessionKey key) {
    return clock.nowMs() - key.createdAtMs();
  }

  private Directory directory() {
    if (copy.current() == null) refresh();
    Directory directory = copy.current();
    if (directory == null) throw unavailable("it does not respond, or runs an older version");
    return directory;
  }

  private void refresh() {
    copy.refresh().toCompletableFuture().join();
  }

  private static SignInException unavailable(String why) {
    return new SignInException(
        Reason.UNAVAILABLE, "Expected the session key from partition 1, but: " + why);
  }
}
