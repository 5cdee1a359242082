package io.skep.adapter.raft.ratis;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

/// Tracks which of a follower's writes have reached the disk.
///
/// Ratis confirms entries too early if they are repeated, or follow a truncation (RATIS-2906). Its
/// flush index is right, except while a truncation is queued. A request that truncates completes
/// only after that, so the index is read once all earlier requests have completed.
final class LogWrites {
  private static final long LOOK_MS = 1;

  private final RaftServer.Division division;
  private final RaftLog log;

  /// Changed under the server's lock.
  private volatile CompletableFuture<?> requests = CompletableFuture.completedFuture(null);

  LogWrites(RaftServer.Division division) {
    this.division = division;
    log = division.getRaftLog();
  }

  /// Returns the reply to send instead of the one that Ratis has prepared: it confirms only entries
  /// that are on disk, and only in the leader's term. The caller holds the server's lock.
  CompletableFuture<AppendEntriesReplyProto> confirm(
      long term, CompletableFuture<AppendEntriesReplyProto> reply) {
    CompletableFuture<?> all = CompletableFuture.allOf(requests, reply).exceptionally(_ -> null);
    requests = all;
    return all.thenCompose(_ -> reply).thenCompose(prepared -> whenFlushed(term, prepared));
  }

  private CompletableFuture<AppendEntriesReplyProto> whenFlushed(
      long term, AppendEntriesReplyProto reply) {
    if (reply.getResult() != AppendResult.SUCCESS) return CompletableFuture.completedFuture(reply);
    BooleanSupplier isSettled =
        () -> log.getFlushIndex() >= reply.getMatchIndex() || currentTerm() != term;
    if (isSettled.getAsBoolean()) return CompletableFuture.completedFuture(inTerm(term, reply));
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            await(isSettled);
          } catch (IOException e) {
            throw new CompletionException(e);
          }
          return inTerm(term, reply);
        },
        Thread::startVirtualThread);
  }

  private AppendEntriesReplyProto inTerm(long term, AppendEntriesReplyProto reply) {
    long current = currentTerm();
    if (current == term) return reply;
    return reply.toBuilder()
        .setServerReply(reply.getServerReply().toBuilder().setSuccess(false))
        .setResult(AppendResult.NOT_LEADER)
        .setTerm(current)
        .setMatchIndex(RaftLog.INVALID_LOG_INDEX)
        .build();
  }

  /// Waits until no truncation is queued. A leader counts its own flush index toward a majority.
  void awaitTruncations() throws IOException {
    CompletableFuture<?> earlier = requests;
    await(earlier::isDone);
  }

  /// Prepares the log for a snapshot. Ratis drops all queued writes when it installs one, and
  /// expects the log to end within it (RATIS-2902). The caller holds the server's lock.
  ///
  /// @param last the snapshot's last entry, which is committed
  void prepareFor(TermIndex last) throws IOException {
    if (last.getIndex() <= log.getLastCommittedIndex()) return;
    awaitTruncations();
    TermIndex end = log.getLastEntryTermIndex();
    if (end != null) await(() -> log.getFlushIndex() >= end.getIndex());
    TermIndex own = log.getTermIndex(last.getIndex());
    if (own == null) return;
    if (own.equals(last)) {
      // Ratis then answers that it needs no snapshot. It gives up if the log is locked for long.
      await(() -> commit(last));
    } else {
      CompletableFuture<Long> truncation = log.truncate(last.getIndex());
      await(truncation::isDone);
      truncation.join();
    }
  }

  private boolean commit(TermIndex entry) {
    log.updateCommitIndex(entry.getIndex(), entry.getTerm(), false);
    return log.getLastCommittedIndex() >= entry.getIndex();
  }

  private long currentTerm() {
    return division.getInfo().getCurrentTerm();
  }

  /// Ratis has no notification of a flush. A log that fails is closed, which ends the wait.
  private void await(BooleanSupplier condition) throws IOException {
    try {
      while (!condition.getAsBoolean()) {
        if (!division.getInfo().isAlive() || !log.isOpened())
          throw new IOException("Expected the log to finish its writes, but it was closed");
        Thread.sleep(LOOK_MS);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("Interrupted while waiting for the log's writes");
    }
  }
}
