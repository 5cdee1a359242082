package io.skep.policy.heap;

import io.skep.domain.limit.Footprint;
import io.skep.port.in.CommandSizeLimit;
import io.skep.port.in.HeapBudget;
import io.skep.port.out.Reply;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// The heap that unanswered commands may take, by their [Footprint]. Ordinary commands are not
/// counted here. Thread-safe.
///
/// One large command is always admitted, or the largest allowed could never run in a small heap.
/// Smaller ones have a reserve, so that they go on beside it.
public final class CommandRoom implements HeapBudget {
  private static final int PART_OF_HEAP = 3;

  /// A command that takes more than this part of the room is large.
  private static final int LARGE_PART = 32;

  private static final int RESERVE_PART = 4;

  private final long mostBytes;
  private long largeBytes;
  private long smallBytes;
  private long peakLargeBytes;

  public CommandRoom(long heapBytes) {
    this(heapBytes, CommandSizeLimit.NONE);
  }

  /// Where one command is limited, all together get no more: the other brokers' come on top.
  public CommandRoom(long heapBytes, CommandSizeLimit limit) {
    mostBytes = Math.min(heapBytes / PART_OF_HEAP, limit.bytes());
  }

  /// Takes room for a command until it is answered.
  ///
  /// @param bytes the command's footprint
  /// @return the listener that has to get the reply; `null` if there is no room, and the given one
  ///   has got RESOURCE_EXHAUSTED
  public Reply.@Nullable Listener admit(long bytes, Reply.Listener listener) {
    if (bytes < Footprint.ORDINARY_BYTES) return listener;
    String refusal = take(bytes);
    if (refusal != null) {
      listener.onReply(new Reply.Refused(Reply.Reason.RESOURCE_EXHAUSTED, refusal, -1));
      return null;
    }
    var isHeld = new AtomicBoolean(true);
    return reply -> {
      if (isHeld.getAndSet(false)) giveBack(bytes);
      listener.onReply(reply);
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

  /// The most that large commands have taken together since the last call.
  public synchronized long takePeakBytes() {
    long peak = peakLargeBytes;
    peakLargeBytes = largeBytes;
    return peak;
  }

  private boolean isLarge(long bytes) {
    return bytes > mostBytes / LARGE_PART;
  }
}
