package io.skep.gateway.audit;

import io.skep.domain.engine.admin.audit.Attempt;
import io.skep.domain.engine.admin.audit.AuditCommand.NoteAttempts;
import io.skep.domain.engine.kernel.audit.AuditAction;
import io.skep.port.in.CommandGateway;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/// Writes the entries of successful calls before their responses are sent.
///
/// A call does not fail if its entry cannot be written, because an operator must be able to repair
/// a cluster whose partition 1 is down. The entry goes to the log instead, and is sent again.
final class SucceededCalls {
  static final long LONGEST_WAIT_MS = 2_000;
  static final long RETRY_MS = 10_000;

  /// How many commands with entries may wait for a retry.
  static final int MAX_RETRYING = 1_000;

  /// Connector runtimes read a secret for each job, and the console reads variables again and
  /// again. The same access is recorded once in this period.
  static final long ACCESS_PERIOD_MS = 60_000;

  private static final int MAX_RECENT_ACCESSES = 10_000;
  private static final long CONFIGURED_TIMEOUT = 0;

  private final Supplier<CommandGateway> commands;
  private final Scheduler scheduler;
  private final OperatorLog log;
  private final AtomicInteger retrying = new AtomicInteger();
  private final Set<Attempt> recentAccesses = new HashSet<>();

  SucceededCalls(Supplier<CommandGateway> commands, Scheduler scheduler, OperatorLog log) {
    this.commands = commands;
    this.scheduler = scheduler;
    this.log = log;
  }

  /// Writes entries of one call, and runs `then` once.
  void write(int partitionId, List<Attempt> attempts, Runnable then) {
    List<Attempt> entries = attempts.stream().filter(this::isNew).toList();
    if (entries.isEmpty()) {
      then.run();
      return;
    }
    var note = new NoteAttempts(partitionId, entries);
    var hasResponded = new AtomicBoolean();
    Runnable respondWithoutEntry =
        () -> {
          if (hasResponded.getAndSet(true)) return;
          warn("is delayed, because partition %d is unavailable".formatted(partitionId), note);
          then.run();
        };
    Scheduler.Cancellable timeout = scheduler.schedule(LONGEST_WAIT_MS, respondWithoutEntry);
    send(
        note,
        reply -> {
          timeout.cancel();
          if (reply instanceof Reply.Refused) {
            respondWithoutEntry.run();
            retryIfRoom(note);
          } else if (!hasResponded.getAndSet(true)) {
            then.run();
          }
        });
  }

  private synchronized boolean isNew(Attempt attempt) {
    if (!AuditAction.SECRET_ACCESS.isOf(attempt.act())
        && !AuditAction.PERSONAL_DATA_ACCESS.isOf(attempt.act())) return true;
    if (recentAccesses.isEmpty()) scheduler.schedule(ACCESS_PERIOD_MS, this::forgetAccesses);
    return recentAccesses.size() < MAX_RECENT_ACCESSES
        ? recentAccesses.add(attempt)
        : !recentAccesses.contains(attempt);
  }

  private synchronized void forgetAccesses() {
    recentAccesses.clear();
  }

  private void retryIfRoom(NoteAttempts note) {
    if (retrying.incrementAndGet() <= MAX_RETRYING) {
      retryLater(note);
      return;
    }
    retrying.decrementAndGet();
    warn("is lost, because too many others are waiting", note);
  }

  /// Also after a timeout: a duplicate entry is better than none.
  private void retryLater(NoteAttempts note) {
    Reply.Listener listener =
        reply -> {
          if (reply instanceof Reply.Refused) retryLater(note);
          else retrying.decrementAndGet();
        };
    scheduler.schedule(RETRY_MS, () -> send(note, listener));
  }

  private void send(NoteAttempts note, Reply.Listener listener) {
    commands.get().send(note, CONFIGURED_TIMEOUT, listener);
  }

  private void warn(String problem, NoteAttempts note) {
    for (Attempt entry : note.attempts()) {
      String id = entry.act().key() > 0 ? Long.toString(entry.act().key()) : entry.act().id();
      String text =
          "An audit log entry %s. Actor: '%s', entity: '%s', description: '%s'"
              .formatted(problem, entry.actor().name(), id, entry.act().description());
      log.warn(text.replaceAll("\\p{Cntrl}", " "));
    }
  }
}
