package io.skep.partition.leader;

import java.util.ArrayDeque;
import java.util.Deque;

/// Tracks since when the messages for one partition have waited on this leader. The state stores no
/// time with a message. Thread-safe.
final class MailAge {
  /// Messages within this time share a mark, so an age can be that much too high.
  private static final long GRAIN_NANOS = 1_000_000_000;

  /// Beyond this, further messages share the newest mark.
  private static final int MAX_MARKS = 600;

  private final Deque<Mark> marks = new ArrayDeque<>(2);
  private long lastSent;

  /// The messages after the previous mark, up to a number, were sent at a time.
  private record Mark(long upToNumber, long nanos) {}

  /// Records that messages up to a number are waiting.
  synchronized void sent(long upToNumber, long nowNanos) {
    if (upToNumber <= lastSent) return;
    lastSent = upToNumber;
    boolean shares =
        !marks.isEmpty()
            && (nowNanos - marks.getLast().nanos() < GRAIN_NANOS || marks.size() == MAX_MARKS);
    long nanos = shares ? marks.removeLast().nanos() : nowNanos;
    marks.add(new Mark(upToNumber, nanos));
  }

  synchronized void acknowledged(long upToNumber) {
    while (!marks.isEmpty() && marks.getFirst().upToNumber() <= upToNumber) marks.removeFirst();
  }

  /// The age of the oldest message in milliseconds, 0 if none is waiting.
  synchronized long ms(long nowNanos) {
    return marks.isEmpty() ? 0 : Math.max(0, (nowNanos - marks.getFirst().nanos()) / 1_000_000);
  }
}
