package io.skep.gateway.backup;

import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.erasure.ErasureRecord;
import io.skep.domain.protocol.BackupState;
import io.skep.domain.protocol.ManageBackups;
import io.skep.domain.protocol.ManageBackups.Wish;
import io.skep.domain.protocol.QueryResult;
import io.skep.domain.protocol.QueryResult.BackupsRead;
import io.skep.domain.protocol.RecordErasure;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.backup.BackupMessages;
import io.skep.port.in.backup.Backups;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Implements [Backups] on a standalone gateway, which has no backup store, by forwarding each
/// request to the broker that leads partition 1.
@Singleton
final class ForwardedBackups implements Backups {
  /// A store may be slow, and a partition without a leader for a while.
  private static final long TIMEOUT_MS = 30_000;

  /// A check reads the whole backup.
  private static final long CHECK_TIMEOUT_MS = 30 * 60_000;

  private final CommandGateway gateway;

  @Inject
  ForwardedBackups(CommandGateway gateway) {
    this.gateway = gateway;
  }

  @Override
  public boolean isOpen() {
    return false;
  }

  @Override
  public CompletionStage<Long> lastCompletedMs() {
    return CompletableFuture.failedStage(
        new BackupException(
            Reason.NO_STORE,
            "Expected this request to be sent to a broker, but this is a gateway"));
  }

  @Override
  public CompletionStage<Void> take(long backupId) {
    return ask(Wish.TAKE, backupId).thenApply(_ -> null);
  }

  @Override
  public CompletionStage<Long> takeNext() {
    return ask(Wish.TAKE_NEXT, 0).thenApply(begun -> begun.getFirst().id());
  }

  @Override
  public CompletionStage<BackupState> state() {
    return gateway
        .ask(new ManageBackups(Wish.STATE, 0), TIMEOUT_MS)
        .thenApply(
            reply -> {
              if (reply instanceof Reply.Answered(QueryResult.BackupStateRead(BackupState state)))
                return state;
              throw refusal(reply);
            });
  }

  @Override
  public CompletionStage<List<BackupReport>> all() {
    return ask(Wish.LIST, 0);
  }

  @Override
  public CompletionStage<BackupReport> find(long backupId) {
    return ask(Wish.FIND, backupId).thenApply(List::getFirst);
  }

  @Override
  public CompletionStage<BackupReport> check(long backupId) {
    return ask(Wish.CHECK, backupId).thenApply(List::getFirst);
  }

  @Override
  public CompletionStage<Void> delete(long backupId) {
    return ask(Wish.DELETE, backupId).thenApply(_ -> null);
  }

  @Override
  public CompletionStage<Void> recordErasure(ErasureRecord erasure) {
    return gateway.ask(new RecordErasure(erasure), TIMEOUT_MS).thenAccept(ForwardedBackups::read);
  }

  private CompletionStage<List<BackupReport>> ask(Wish wish, long backupId) {
    long timeoutMs = wish == Wish.CHECK ? CHECK_TIMEOUT_MS : TIMEOUT_MS;
    return gateway
        .ask(new ManageBackups(wish, backupId), timeoutMs)
        .thenApply(ForwardedBackups::read);
  }

  private static List<BackupReport> read(Reply reply) {
    if (reply instanceof Reply.Answered(BackupsRead(var backups, String refusal, _))
        && refusal.isEmpty()) return backups.stream().map(BackupMessages::report).toList();
    throw refusal(reply);
  }

  private static BackupException refusal(Reply reply) {
    return switch (reply) {
      case Reply.Answered(BackupsRead(_, String refusal, String message)) ->
          new BackupException(Reason.valueOf(refusal), message);
      case Reply.Answered(Rejection rejection) ->
          new BackupException(Reason.UNREACHABLE, rejection.message());
      case Reply.Answered(var other) ->
          new BackupException(Reason.UNREACHABLE, "Expected a backup status, but got " + other);
      case Reply.Refused refused -> new BackupException(Reason.UNREACHABLE, refused.message());
    };
  }
}
