package io.skep.adapter.raft.ratis;

import java.lang.reflect.Field;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.apache.ratis.util.AwaitToRun;

/// The thread with which Ratis drops a log's entries from the heap.
///
/// Ratis closes a log by taking its lock and then waiting for that thread, which may be waiting for
/// the lock. The first entry of a new leader wakes it, so a member that hands over its lead and
/// closes may wait for ever.
final class CacheEviction {
  private CacheEviction() {}

  /// Ends the thread, and waits for that. The caller must not hold the log's lock.
  static void stop(RaftLog log) {
    try {
      Field eviction = SegmentedRaftLog.class.getDeclaredField("cacheEviction");
      eviction.setAccessible(true);
      ((AwaitToRun) eviction.get(log)).close();
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("Expected the version of Ratis that docs/internals/ratis.md names", e);
    }
  }
}
