package io.skep.spring.transaction;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.model.ProcessInstance;
import io.skep.spring.client.InstanceIds;
import io.skep.spring.client.SkepException;
import io.skep.spring.transaction.Command.Kind;
import io.skep.spring.transaction.Row.Status;
import java.time.Clock;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/// Makes one attempt to send a claimed row, and records what follows from the response.
final class Delivery {
  private static final Log LOG = LogFactory.getLog(Outbox.class);
  private static final long MAX_BACKOFF_MS = 5_000;

  /// The status 500 can be a passing failure, or a command that always fails.
  private static final int ATTEMPTS_FOR_500 = 10;

  private final Tables tables;
  private final Requests requests;
  private final InstanceIds ids;
  private final OutboxSettings settings;
  private final Clock clock;
  private final Consumer<RejectedCommand> rejections;

  Delivery(
      Tables tables,
      Requests requests,
      InstanceIds ids,
      OutboxSettings settings,
      Clock clock,
      Consumer<RejectedCommand> rejections) {
    this.tables = tables;
    this.requests = requests;
    this.ids = ids;
    this.settings = settings;
    this.clock = clock;
    this.rejections = rejections;
  }

  /// Returns whether later commands may now be free to go.
  ///
  /// @throws SkepException after a transient failure, for which a repeat is scheduled
  boolean attempt(Row row) {
    try {
      if (hasOutlivedKey(row)) {
        settleWithoutKey(row);
        return true;
      }
      Command command = SignalWait.release(row, tables, requests.receivers);
      if (command == null) return false;
      if (!Requests.isResolved(command)) {
        if (waitsForStart(command)) {
          tables.postpone(row, backoffMs(row.attempts()), false, "Waits for its instance to start");
          return false;
        }
        command = requests.resolve(command);
        if (!tables.rewrite(row, command)) return false;
      }
      JsonNode response = requests.send(command, row.idempotencyKey());
      // The responses to starts and to messages name the instance in the same way.
      var instance = new ProcessInstance(response);
      tables.sent(row, instance.hasProcessInstanceKey() ? instance.processInstanceKey() : "Sent");
      return true;
    } catch (SkepException e) {
      return failed(row, e);
    }
  }

  /// A job's result needs no key to be safe: a job ends only once.
  private boolean hasOutlivedKey(Row row) {
    return row.command().kind != Kind.JOB_RESULT
        && row.unansweredMs() != 0
        && clock.millis() - row.unansweredMs() > settings.keyLifetime().toMillis();
  }

  private void settleWithoutKey(Row row) {
    OptionalLong started =
        row.command().kind == Kind.START ? ids.keyOf(row.id()) : OptionalLong.empty();
    if (started.isPresent()) {
      tables.sent(row, Long.toString(started.getAsLong()));
      return;
    }
    reject(
        row,
        Status.IN_DOUBT,
        true,
        "Expected a response before the idempotency key expired, but there was none. Check whether the command has run, and then retry or discard it");
  }

  private boolean waitsForStart(Command command) {
    Row start = command.instanceId == null ? null : tables.row(command.instanceId);
    return start != null && start.status() == Status.PENDING;
  }

  private boolean failed(Row row, SkepException failure) {
    String reason = String.valueOf(failure.getMessage());
    if (failure.isTransient() || (failure.status() == 500 && row.attempts() < ATTEMPTS_FOR_500)) {
      tables.postpone(row, backoffMs(row.attempts()), failure.mayHaveRun(), reason);
      throw failure;
    }
    if (failure.isRejection(409) && failure.hasCode("PROCESS_PAUSED")) {
      // It waits without a limit, and does not delay the commands of other processes.
      tables.postpone(row, backoffMs(row.attempts()), false, reason);
      return false;
    }
    if (Requests.isTooEarly(row.command(), failure) && mayWait(row.waits())) {
      // After about three minutes, the pause grows from 5 to 30 seconds.
      int pauses = Math.max(1, Math.min(6, row.waits() / 20));
      tables.awaitReceiver(row, pauses * backoffMs(row.waits()), row.waits() + pauses, reason);
      // A job's later commands pass its message from the first wait on.
      return row.jobId() != null && row.waits() == 0;
    }
    // Skep stores these rejections with the key. After any other, an earlier attempt may have run.
    boolean isStored =
        failure.isRejection(400) || failure.isRejection(404) || failure.isRejection(409);
    if (row.command().kind == Kind.JOB_RESULT
        && !failure.isRejection(404)
        && !failure.isRejection(409)) raiseIncident(row, reason);
    reject(row, Status.REJECTED, isStored, failure.status() + ": " + reason);
    return true;
  }

  /// Counts the pauses instead of reading the clock, so that downtime does not use up the wait.
  private boolean mayWait(int waits) {
    long waitedMs = Math.max(0, waits - 20) * MAX_BACKOFF_MS;
    for (int each = 0; each < Math.min(waits, 20); each++) waitedMs += backoffMs(each);
    return waitedMs < settings.messageWait().toMillis();
  }

  /// Without an incident, the job would be delivered and its result rejected again and again.
  private void raiseIncident(Row row, String reason) {
    Command failure =
        Command.of("POST", row.command().path.replaceFirst("[a-z]+$", "failure"))
            .with("retries", 0)
            .with(
                "errorMessage",
                "The job's transaction has committed, but its result was rejected. See the command %s in the table skep_outbox: %s"
                    .formatted(row.id(), reason));
    try {
      requests.send(failure, null);
    } catch (SkepException e) {
      LOG.warn("Could not raise an incident for the command " + row.id(), e);
    }
  }

  private void reject(Row row, Status status, boolean newKey, String reason) {
    if (!tables.reject(row, status, newKey, reason)) return;
    LOG.error(
        "The command %s (%s) is %s, and stays in the table skep_outbox: %s"
            .formatted(row.id(), row.command(), status, reason.replaceAll("\\p{Cntrl}", " ")));
    rejections.accept(
        new RejectedCommand(
            row.id(),
            row.command(),
            status == Status.IN_DOUBT,
            Tables.outcome(reason),
            clock.instant()));
  }

  private static long backoffMs(int attempt) {
    return Requests.backoffMs(attempt, MAX_BACKOFF_MS);
  }
}
