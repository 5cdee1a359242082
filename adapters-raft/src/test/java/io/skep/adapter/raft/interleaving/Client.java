package io.skep.adapter.raft.interleaving;

import io.skep.adapter.raft.RecordingReplica;
import io.skep.adapter.raft.interleaving.Ledger.CheckedReplica;
import io.skep.port.out.PartitionLog;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/// Sends commands and reads to one broker whenever that takes itself for the leader.
final class Client implements AutoCloseable {
  private static final long PAUSE_NANOS = 8_000_000;
  private static final AtomicLong COMMANDS = new AtomicLong();

  private final Ledger ledger;
  private final CheckedReplica replica;
  private final PartitionLog log;
  private final Thread thread = Thread.ofPlatform().daemon().name("client").unstarted(this::run);
  private volatile boolean isClosed;

  Client(Ledger ledger, CheckedReplica replica, PartitionLog log) {
    this.ledger = ledger;
    this.replica = replica;
    this.log = log;
    thread.start();
  }

  private void run() {
    CompletableFuture<?> read = CompletableFuture.completedFuture(null);
    // Not polling: it generates load.
    while (!isClosed) {
      LockSupport.parkNanos(PAUSE_NANOS);
      if (!replica.leading) continue;
      log.propose(RecordingReplica.bytes("command-" + COMMANDS.incrementAndGet()), _ -> {});
      if (read.isDone()) read = read();
    }
  }

  private CompletableFuture<?> read() {
    int key = ledger.newestKey();
    return log.confirmLead()
        .thenAccept(
            isConfirmed -> {
              if (isConfirmed) ledger.checkRead(replica, key);
            })
        .toCompletableFuture();
  }

  @Override
  public void close() {
    isClosed = true;
  }
}
