package io.skep.partition.backup;

import static java.util.Objects.requireNonNull;

import io.skep.domain.protocol.ManageBackups;
import io.skep.domain.protocol.QueryResult;
import io.skep.domain.protocol.QueryResult.BackupsRead;
import io.skep.domain.protocol.RecordErasure;
import io.skep.port.in.backup.BackupMessages;
import io.skep.port.in.backup.Backups;
import io.skep.port.in.backup.Backups.BackupException;
import io.skep.port.in.backup.Backups.BackupReport;
import io.skep.port.in.backup.Backups.Reason;
import io.skep.port.out.Reply;
import jakarta.inject.Provider;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/// Takes, lists, checks and deletes backups on behalf of standalone gateways, which have no access
/// to the backup store.
public final class BackupRequests {
  private final Optional<Provider<Backups>> backups;

  public BackupRequests(Optional<Provider<Backups>> backups) {
    this.backups = backups;
  }

  public void answer(ManageBackups command, Reply.Listener listener) {
    answer(store -> run(command, store), listener);
  }

  public void recordErasure(RecordErasure request, Reply.Listener listener) {
    answer(
        store -> store.recordErasure(request.erasure()).thenApply(_ -> read(List.of())), listener);
  }

  private void answer(
      Function<Backups, CompletionStage<QueryResult>> call, Reply.Listener listener) {
    if (backups.isEmpty()) {
      listener.onReply(
          new Reply.Answered(
              refusal(
                  new BackupException(
                      Reason.NO_STORE, "Expected a broker that supports backups"))));
      return;
    }
    call.apply(backups.get().get())
        .handle((found, failure) -> failure == null ? found : refusal(failure))
        .thenAccept(answer -> listener.onReply(new Reply.Answered(answer)));
  }

  private static CompletionStage<QueryResult> run(ManageBackups command, Backups backups) {
    long id = command.backupId();
    Function<List<BackupReport>, QueryResult> read = BackupRequests::read;
    return switch (command.wish()) {
      case LIST -> backups.all().thenApply(read);
      case FIND -> backups.find(id).thenApply(List::of).thenApply(read);
      case CHECK -> backups.check(id).thenApply(List::of).thenApply(read);
      case TAKE -> backups.take(id).thenApply(_ -> read(List.of()));
      case TAKE_NEXT ->
          backups
              .takeNext()
              .thenApply(
                  chosen ->
                      read(
                          List.of(
                              new BackupReport(chosen, Backups.State.IN_PROGRESS, "", List.of()))));
      case STATE -> backups.state().thenApply(QueryResult.BackupStateRead::new);

      case DELETE -> backups.delete(id).thenApply(_ -> read(List.of()));
    };
  }

  private static BackupsRead read(List<BackupReport> found) {
    return new BackupsRead(found.stream().map(BackupMessages::of).toList(), "", "");
  }

  private static BackupsRead refusal(Throwable failure) {
    Throwable cause = failure instanceof CompletionException wrapped ? wrapped.getCause() : failure;
    Reason reason =
        cause instanceof BackupException refused ? refused.reason() : Reason.STORE_FAILED;
    return new BackupsRead(
        List.of(), reason.name(), String.valueOf(requireNonNull(cause).getMessage()));
  }
}
