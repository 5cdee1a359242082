package io.skep.partition.jobs;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import org.jspecify.annotations.NullMarked;

/// The workers that have had every job of a queue at some point, by a poll or by a stream. Such a
/// worker expects later jobs from its stream, even if the stream reaches the leader after them.
/// Safe for use by several threads.
@NullMarked
final class CaughtUpWorkers {
  /// Names come from clients, so the oldest entry is dropped beyond this number.
  private static final int MOST = 10_000;

  /// Hashes, because names can be long. A collision only pushes jobs that a poll would have taken.
  private final SequencedSet<Long> entries = new LinkedHashSet<>();

  synchronized void set(String queue, String worker, boolean isCaughtUp) {
    if (isCaughtUp) entries.addLast(hash(queue, worker));
    else entries.remove(hash(queue, worker));
    if (entries.size() > MOST) entries.removeFirst();
  }

  synchronized boolean contains(String queue, String worker) {
    return entries.contains(hash(queue, worker));
  }

  private static long hash(String queue, String worker) {
    return ((long) queue.hashCode() << 32) | Integer.toUnsignedLong(worker.hashCode());
  }
}
