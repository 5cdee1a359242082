package io.skep.domain.engine.admin.idempotency;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.admin.erasure.ErasureCommand.EraseItems;
import io.skep.domain.engine.admin.idempotency.IdempotencyCommand.ExpireKeys;
import io.skep.domain.engine.admin.idempotency.IdempotencyCommand.ReserveKey;
import io.skep.domain.engine.admin.idempotency.IdempotencyCommand.StoreKey;
import io.skep.domain.engine.admin.idempotency.IdempotencyCommand.StoreResponse;
import io.skep.domain.engine.admin.idempotency.IdempotencyEvent.KeyStored;
import io.skep.domain.engine.admin.idempotency.IdempotencyEvent.KeysExpired;
import io.skep.domain.engine.admin.idempotency.IdempotencyTable.Found;
import io.skep.domain.engine.admin.idempotency.StoredKey.Status;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.RunningBatch;
import io.skep.domain.engine.process.slot.SlotTable;
import io.skep.domain.problem.ProblemCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Decides whether a request with an idempotency key runs, and what is stored of it. The partition
/// that runs a command stores its response. The key's home partition binds the key to one request.
public final class IdempotencyKeys {
  private static final Rejection OTHER_REQUEST =
      new Rejection(
          Reason.INVALID_ARGUMENT,
          "Expected a repeat of the request that first used this idempotency key, but the request is different. Use a new key for each new request");

  private IdempotencyKeys() {}

  /// Runs a command that maintains keys.
  public static void process(IdempotencyCommand command, Turn turn) {
    switch (command) {
      case ReserveKey(KeyedRequest request, long attempt) -> reserve(request, attempt, turn);
      case StoreResponse store -> storeResponse(store, turn);
      case StoreKey(StoredKey stored) -> {
        store(stored, turn);
        copyToHome(stored, turn);
        if (stored.status() == Status.REDIRECTED && clearsRedirections(turn))
          Mail.send(
              (int) stored.reference(),
              new IdempotencyCommand.ClearRedirection(stored.request()),
              turn);
      }
      case IdempotencyCommand.ClearRedirection(KeyedRequest request) -> {
        Found found = turn.state().idempotencyKeys().find(request, turn.nowMs());
        if (found != null && found.stored().status() == Status.REDIRECTED)
          store(found.stored().unanswered(Status.RESERVED, 0), turn);
      }
      case ExpireKeys(long pageKey) -> {
        if (turn.state().idempotencyKeys().expiryOfPage(pageKey) != 0)
          turn.append(new KeysExpired(pageKey));
      }
    }
  }

  /// The answer to a request whose key was used before; `null` if the request should run.
  ///
  /// @param nowMs the time of the engine's clock
  public static @Nullable Answer answerToRepeat(KeyedRequest request, State state, long nowMs) {
    Found found = state.idempotencyKeys().find(request, nowMs);
    return found == null ? null : answerToRepeat(request, found.stored(), state);
  }

  private static @Nullable Answer answerToRepeat(
      KeyedRequest request, StoredKey stored, State state) {
    if (stored.request().fingerprint() != request.fingerprint()) return OTHER_REQUEST;
    return switch (stored.status()) {
      case RESERVED -> null;
      // A partition sends its responses to their homes before it is removed.
      case REDIRECTED ->
          isRemoved(stored.reference(), state)
              ? null
              : new Answer.Redirected((int) stored.reference());
      case WAITING, RUNNING -> new Answer.KeyInUse();
      case ANSWERED -> StoredResponses.decode(stored.response());
    };
  }

  private static boolean isRemoved(long partitionId, State state) {
    int count = state.scale().get().partitionCount();
    return count > 0 && partitionId > count;
  }

  /// A stored redirection passes on the right to run a command. Once slots move, its target may
  /// have passed that right on before, and must be notified that it has the right again. A
  /// redirection to a retired partition ends when that partition is removed.
  private static boolean clearsRedirections(Turn turn) {
    return !SlotTable.of(turn.state()).isInitial() && !turn.isRetired();
  }

  /// Returns the step that stores the outcome of a command that has just run.
  ///
  /// @param answer `null` if a later turn answers
  /// @param requestNumber the number under which that later turn answers
  /// @param nowMs the time of the engine's clock
  public static StoreKey afterRun(
      KeyedRequest request, @Nullable Answer answer, long requestNumber, State state, long nowMs) {
    Found found = state.idempotencyKeys().find(request, nowMs);
    StoredKey before = found == null ? firstUse(request, nowMs) : found.stored();
    if (answer == null) return new StoreKey(before.unanswered(Status.WAITING, requestNumber));
    // A repeat must go to the same partition, even if the reason to redirect it is gone by then.
    if (answer instanceof Answer.Redirected(int other) && other != state.partitionId())
      return new StoreKey(before.unanswered(Status.REDIRECTED, other));
    return new StoreKey(withAnswer(before, answer));
  }

  /// Returns the step that stores the answer to an earlier command; `null` if it has no key.
  ///
  /// @param answer `null` if there will never be one
  /// @param nowMs the time of the engine's clock
  public static @Nullable StoreKey afterReply(
      long requestNumber, @Nullable Answer answer, State state, long nowMs) {
    Found found = state.idempotencyKeys().findWaiting(requestNumber);
    if (found == null || found.stored().expiresAtMs() <= nowMs) return null;
    if (answer != null) return new StoreKey(withAnswer(found.stored(), answer));
    Answer none = StoredResponses.missing("the process instance was terminated without a result");
    return new StoreKey(found.stored().answered(StoredResponses.encode(none), 0));
  }

  /// Removes the values of the instance that a batch operation deletes next from the stored
  /// response. The key stays, so that a repeat does not create the instance again.
  public static void eraseNextItem(long batchKey, Turn turn) {
    RunningBatch batch = turn.state().batches().get(batchKey);
    BatchItem item = batch == null ? null : batch.next();
    if (batch == null || item == null) return;
    BatchType type = batch.work().type();
    if (type == BatchType.DELETE_PROCESS_INSTANCE) {
      eraseInstance(item.key(), turn);
      eraseCopyOfRemoved(item.key(), turn);
    }
    if (type == BatchType.DELETE_DECISION_INSTANCE) eraseDecision(item.key(), turn);
  }

  /// Partition 1 deletes the instances of removed partitions. It does not know their idempotency
  /// keys, so any initial partition may have the copy of a response.
  private static void eraseCopyOfRemoved(long processInstanceKey, Turn turn) {
    int here = turn.state().partitionId();
    if (Routing.ofKey(processInstanceKey) == here || SlotTable.of(turn.state()).isInitial()) return;
    var erase = new EraseItems(List.of(), List.of(processInstanceKey), List.of());
    for (int home = 1; home <= turn.slots().initialPartitions(); home++)
      if (home != here) Mail.send(home, erase, turn);
  }

  /// Removes the values of a process instance from the stored response, if there is one.
  public static void eraseInstance(long processInstanceKey, Turn turn) {
    erase(processInstanceKey, turn);
  }

  /// Removes the values of a decision instance, identified by its history row, from the response.
  public static void eraseDecision(long row, Turn turn) {
    erase(StoredResponses.referenceToDecision(row), turn);
  }

  /// Removes the stored responses of a key on this partition, also those that have expired.
  ///
  /// @param idHigh see [KeyedRequest]
  public static void eraseResponse(long idHigh, Turn turn) {
    byte[] erased = StoredResponses.encode(StoredResponses.missing("it was erased"));
    for (Found found : turn.state().idempotencyKeys().findAnswered(idHigh))
      turn.append(new KeyStored(found.pageKey(), found.slot(), found.stored().answered(erased, 0)));
  }

  private static void erase(long reference, Turn turn) {
    Found found = turn.state().idempotencyKeys().findWithValuesOf(reference);
    if (found == null) return;
    Answer erased = StoredResponses.missing("it was deleted with its instance");
    StoredKey stored = found.stored().answered(StoredResponses.encode(erased), 0);
    turn.append(new KeyStored(found.pageKey(), found.slot(), stored));
    // A copy of an expired key would make its home store the key again.
    if (!SlotTable.of(turn.state()).isInitial() && stored.expiresAtMs() > turn.nowMs())
      copyToHome(stored, turn);
  }

  private static StoredKey withAnswer(StoredKey before, Answer answer) {
    return isFinal(answer, before.request())
        ? before.answered(
            StoredResponses.encode(answer), StoredResponses.instanceWithValuesIn(answer))
        : before.unanswered(Status.RESERVED, 0);
  }

  /// Whether an answer is stored for repeats. The other answers mean that nothing was done, for a
  /// reason that is unrelated to the request's content.
  private static boolean isFinal(Answer answer, KeyedRequest request) {
    if (answer instanceof Rejection rejection)
      return !request.runsAgainIfRejected()
          && rejection.reason() != Reason.FORBIDDEN
          && rejection.reason() != Reason.PROCESSING_ERROR
          && rejection.code() != ProblemCode.MESSAGE_QUEUE_FULL
          && rejection.code() != ProblemCode.PROCESS_PAUSED;
    return !(answer instanceof Answer.Redirected || answer instanceof Answer.ResourcesNeeded);
  }

  private static void reserve(KeyedRequest request, long attempt, Turn turn) {
    Found found = turn.state().idempotencyKeys().find(request, turn.nowMs());
    StoredKey before = found == null ? firstUse(request, turn.nowMs()) : found.stored();
    Answer earlier =
        isRunBy(before, attempt) ? null : answerToRepeat(request, before, turn.state());
    turn.answer(earlier == null ? new Answer.KeyReserved() : earlier);
    if (earlier != null) return;
    if (attempt != 0) store(before.unanswered(Status.RUNNING, attempt), turn);
    else if (found == null) store(before, turn);
  }

  private static boolean isRunBy(StoredKey stored, long attempt) {
    return stored.status() == Status.RUNNING && stored.reference() == attempt;
  }

  private static void storeResponse(StoreResponse command, Turn turn) {
    KeyedRequest request = command.request();
    Found found = turn.state().idempotencyKeys().find(request, turn.nowMs());
    StoredKey before = found == null ? firstUse(request, turn.nowMs()) : found.stored();
    if (before.request().fingerprint() != request.fingerprint()) return;
    if (command.attempt() == 0 && !SlotTable.of(turn.state()).isInitial()) {
      storeCopy(before, command.response(), turn);
      return;
    }
    if (before.status() != Status.RESERVED && !isRunBy(before, command.attempt())) return;
    boolean hasRun = command.response().length > 0;
    store(
        hasRun ? before.answered(command.response(), 0) : before.unanswered(Status.RESERVED, 0),
        turn);
  }

  /// Stores the copy of a response at the key's home. The copy also replaces a redirection, and an
  /// erasure finds it by its instance. When that instance is deleted, a second copy without its
  /// values replaces the first.
  private static void storeCopy(StoredKey before, byte[] response, Turn turn) {
    long instanceKey = StoredResponses.instanceWithValuesIn(StoredResponses.decode(response));
    boolean isReplaced =
        switch (before.status()) {
          case RESERVED, REDIRECTED -> true;
          case ANSWERED -> before.reference() != 0 && instanceKey == 0;
          case WAITING, RUNNING -> false;
        };
    if (isReplaced) store(before.answered(response, instanceKey), turn);
  }

  /// Copies a response to the key's home, because it must outlast an added partition that is
  /// removed again. Once slots move, such a partition can also be the only one that knows where a
  /// command has run.
  private static void copyToHome(StoredKey stored, Turn turn) {
    if (stored.status() != Status.ANSWERED || turn.isRetired()) return;
    int original = turn.slots().initialPartitions();
    int here = turn.state().partitionId();
    if (here <= original && SlotTable.of(turn.state()).isInitial()) return;
    KeyedRequest request = stored.request();
    if (request.home(original) == here) return;
    Mail.send(request.home(original), new StoreResponse(request, 0, stored.response()), turn);
  }

  private static StoredKey firstUse(KeyedRequest request, long nowMs) {
    return StoredKey.reserved(
        request, nowMs + Math.min(request.retentionMs(), Long.MAX_VALUE - nowMs));
  }

  private static void store(StoredKey stored, Turn turn) {
    IdempotencyTable table = turn.state().idempotencyKeys();
    Found place = table.find(stored.request(), turn.nowMs());
    if (place == null) place = table.placeFor(stored);
    turn.append(
        place == null
            ? new KeyStored(turn.nextKey(), 0, stored)
            : new KeyStored(place.pageKey(), place.slot(), stored));
  }
}
