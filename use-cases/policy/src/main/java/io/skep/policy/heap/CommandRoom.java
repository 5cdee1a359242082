package io.skep.policy.heap;

import io.skep.domain.limit.Footprint;
import io.skep.port.in.CommandSizeLimit;
import io.skep.port.in.HeapBudget;
import io.skep.port.out.Reply;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// Limits the heap that pending commands may use, measured by their [Footprint]. Commands of
/// ordinary size are not counted. Thread-safe.
///
/// One large command is always admitted, because the largest allowed command could otherwise never
/// run in a small heap. Smaller commands have a reserve, so that they can run alongside it.
public final class CommandRoom implements HeapBudget {
  private static final int PART_OF_HEAP = 3;

  /// A command is large if it uses more than the budget divided by this number.
  private static final int LARGE_PART = 32;

  private static final int RESERVE_PART = 4;

  private final long mostBytes;
  private long largeBytes;
  private long smallBytes;
  private long peakLargeBytes;

  public CommandRoom(long heapBytes) {
    this(heapBytes, CommandSizeLimit.NONE);
  }

  /// Caps the budget at the limit for one command, as other brokers' commands need heap too.
  public CommandRoom(long heapBytes, CommandSizeLimit limit) {
    mostBytes = Math.min(heapBytes / PART_OF_HEAP, limit.bytes());
  }

  /// Reserves heap for a command until it gets its reply.
  ///
  /// @param bytes the command's footprint
  /// @return the listener that must receive the reply; `null` if the budget is exhausted, in which
  ///   case the given listener has received RESOURCE_EXHAUSTED
  public Reply.@Nullable Listener admit(long bytes, Reply.Listener listener) {
    if (bytes < Footprint.ORDINARY_BYTES) return listener;
    String refusal = take(bytes);
    if (refusal != null) {
      listener.onReply(new Reply.Refused(Reply.Reason.RESOURCE_EXHAUSTED, refusal, -1));
      return null;
    }
    var isHeld = new AtomicBoolean(true);
    return new Reply.Listener() {
      @Override
      public void onReply(Reply reply) {
        if (isHeld.getAndSet(false)) giveBack(bytes);
        listener.onReply(reply);
      }

      @Override
      public boolean isWaiting() {
        return listener.isWaiting();
      }

      @Override
      public long leftMs() {
        return listener.leftMs();
      }
    };
  }

  @Override
  public synchronized @Nullable String take(long bytes) {
    long all = largeBytes + smallBytes + bytes;
    boolean isReserved =
        isLarge(bytes) ? largeBytes == 0 : smallBytes + bytes <= mostBytes / RESERVE_PART;
    if (all > mostBytes && !isReserved) {
      return "Expected large requests to take at most %d bytes of memory together, but with this one it would be about %d: try again later"
          .formatted(mostBytes, all);
    }
    add(bytes, 1);
    return null;
  }

  @Override
  public void giveBack(long bytes) {
    add(bytes, -1);
  }

  private synchronized void add(long bytes, int sign) {
    if (isLarge(bytes)) largeBytes += sign * bytes;
    else smallBytes += sign * bytes;
    peakLargeBytes = Math.max(peakLargeBytes, largeBytes);
  }

  /// Returns the most heap that large commands have used together since the last call.
  public synchronized long takePeakBytes() {
    long peak = peakLargeBytes;
    peakLargeBytes = largeBytes;
    return peak;
  }

  private boolean isLarge(long bytes) {
    return bytes > mostBytes / LARGE_PART;
  }
}
