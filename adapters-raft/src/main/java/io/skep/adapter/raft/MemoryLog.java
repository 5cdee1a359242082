package io.skep.adapter.raft;

import io.skep.adapter.raft.settings.InternalApiSettings;
import io.skep.port.out.PartitionLog;
import io.skep.port.out.Replica;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The log of a partition without storage: a proposed entry is applied, committed and dropped. The
/// state never leaves memory, as there are no checkpoints.
final class MemoryLog implements PartitionLog {
  private static final Logger LOG = LoggerFactory.getLogger(MemoryLog.class);
  private static final long TERM = 1;
  private static final Entry END = new Entry(null, null);

  private final int nodeId;
  private final int maxEntryBytes;
  private final Replica replica;
  private final BlockingQueue<Entry> waiting = new LinkedBlockingQueue<>();
  private final Thread thread;
  private volatile long applied;
  private volatile boolean leading;

  @SuppressWarnings("ArrayRecordComponent") // Never compared by value.
  private record Entry(byte[] content, Proposal proposal) {}

  private MemoryLog(int partitionId, InternalApiSettings settings, Replica replica) {
    this.nodeId = settings.nodeId();
    this.maxEntryBytes = settings.maxEntryBytes();
    this.replica = replica;
    this.thread =
        Thread.ofPlatform().daemon().name("partition-" + partitionId).unstarted(this::run);
  }

  static MemoryLog open(int partitionId, InternalApiSettings settings, Replica replica) {
    var log = new MemoryLog(partitionId, settings, replica);
    log.thread.start();
    return log;
  }

  @SuppressWarnings("ReferenceEquality") // END is a sentinel.
  private void run() {
    try {
      leading = true;
      replica.leading(TERM);
      for (Entry next = waiting.take(); next != END; next = waiting.take()) {
        long index = applied + 1;
        replica.apply(index, next.content, next.proposal);
        applied = index;
        replica.committed(index);
      }
      leading = false;
      replica.notLeading();
    } catch (Throwable e) {
      // Includes undeclared checked exceptions, which Scala code can throw.
      leading = false;
      LOG.error("A partition failed and is stopping", e);
      replica.failed(e);
    }
    refuseWaiting();
  }

  @SuppressWarnings("ReferenceEquality") // END is a sentinel.
  private void refuseWaiting() {
    for (Entry entry; (entry = waiting.poll()) != null; )
      if (entry != END) entry.proposal.failed(Failure.REFUSED);
  }

  @Override
  public void propose(byte[] content, Proposal proposal) {
    if (content.length > maxEntryBytes) {
      throw new IllegalArgumentException(
          "Expected an entry of at most %d bytes, but it has %d"
              .formatted(maxEntryBytes, content.length));
    }
    waiting.add(new Entry(content, proposal));
    // Its thread may have looked for the last time before.
    if (!leading) refuseWaiting();
  }

  @Override
  public int maxEntryBytes() {
    return maxEntryBytes;
  }

  @Override
  public int leader() {
    return leading ? nodeId : -1;
  }

  @Override
  public Progress progress() {
    return new Progress(TERM, applied, applied, -1, leading);
  }

  @Override
  public void close() {
    waiting.add(END);
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
