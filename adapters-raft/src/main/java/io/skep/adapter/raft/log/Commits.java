package io.skep.adapter.raft.log;

import io.skep.port.out.Replica;
import java.io.IOException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/// Entries of a partition that has one replica, from the time at which they are applied until they
/// are committed: brings them onto the disk, and tells the replica.
final class Commits {
  /// An event loop has connections to look after, however much others apply.
  private static final int MOST_AT_ONCE = 2;

  private final LogWriter writer;
  private final long term;
  private final Replica replica;
  private final Queue<byte[]> unwritten = new ConcurrentLinkedQueue<>();
  private final Pace syncs = new Pace();

  /// Held by who commits.
  private final Lock turn = new ReentrantLock();

  /// The index of the last entry that was applied.
  private volatile long applied;

  /// The index of the last one that is on disk, and that the replica was told of.
  private volatile long committed;

  private boolean failed;

  /// When the current write began, by [System#nanoTime]. Valid while [#isWriting].
  private volatile long writingSinceNanos;

  private volatile boolean isWriting;

  /// @param from the index of the last entry that is on disk and applied
  Commits(LogWriter writer, long term, long from, Replica replica) {
    this.writer = writer;
    this.term = term;
    this.replica = replica;
    this.applied = from;
    this.committed = from;
  }

  // ---- whoever applies entries, one thread at a time

  /// Whether one more may be applied. More than so many that are not on disk would look like damage
  /// if a power cut tore the first.
  boolean haveRoom() {
    return applied - committed < LogTail.UNSYNCED_ENTRIES;
  }

  void add(long index, byte[] content) {
    unwritten.add(content);
    applied = index;
  }

  // ---- from any thread

  /// Whether all that was applied is committed.
  boolean areDone() {
    return applied == committed;
  }

  /// See [io.skep.port.out.PartitionLog#diskWaitMs].
  long diskWaitMs() {
    return isWriting ? Math.max(0, (System.nanoTime() - writingSinceNanos) / 1_000_000) : 0;
  }

  /// The index of the last entry that is committed.
  long committed() {
    return committed;
  }

  /// Commits what has been applied, unless that takes too long for an event loop. What another
  /// thread applies meanwhile is committed by whoever is at it.
  ///
  /// @return whether nothing is left that nobody sees to
  /// @throws IOException see [#commit]
  boolean commitIfQuick() throws IOException {
    for (int i = 0; i < MOST_AT_ONCE && !areDone(); i++) {
      if (!syncs.isQuick()) return false;
      if (!turn.tryLock()) return true;
      try {
        commitInTurn();
      } finally {
        turn.unlock();
      }
    }
    return areDone();
  }

  /// Commits what has been applied. Does nothing if that has failed before.
  ///
  /// @throws IOException if that will never be on disk; nothing is committed after that
  void commit() throws IOException {
    turn.lock();
    try {
      commitInTurn();
    } finally {
      turn.unlock();
    }
  }

  private void commitInTurn() throws IOException {
    if (failed || areDone()) return;
    long upTo = applied;
    failed = true;
    long start = System.nanoTime();
    writingSinceNanos = start;
    isWriting = true;
    try {
      for (long index = committed; index < upTo; index++) writer.append(term, unwritten.remove());
      writer.sync();
    } finally {
      isWriting = false;
    }
    syncs.took(System.nanoTime() - start);
    failed = false;
    committed = upTo;
    replica.committed(upTo);
  }
}
