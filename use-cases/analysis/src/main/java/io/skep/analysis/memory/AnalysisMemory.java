package io.skep.analysis.memory;

import io.skep.domain.engine.HeapLimits;
import io.skep.domain.view.field.Hit;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.HeapMemory;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import org.jspecify.annotations.Nullable;

/// The heap that the replays, saved scenarios and explanations of a gateway may take together, by
/// their own estimates. Thread-safe.
///
/// It is a part of what the state leaves free of three quarters of the heap. A broker refuses new
/// instances only beyond these three quarters.
@Singleton
public final class AnalysisMemory {
  private static final long MB = 1 << 20;

  /// A hit with its fields, and what is derived from it.
  private static final int HIT_BYTES = 400;

  private static final int TEXT_COPIES = 3;

  private final HeapMemory heap;
  private long takenBytes;

  @Inject
  public AnalysisMemory(HeapMemory heap) {
    this.heap = heap;
  }

  /// The heap that an item of the history takes while it is analyzed, in bytes.
  public static long bytesOf(Hit hit) {
    long bytes = HIT_BYTES;
    for (Object value : hit.values())
      if (value instanceof String text) bytes += (long) TEXT_COPIES * text.length();
    return bytes;
  }

  /// The refusal of a request that can succeed later.
  public static ReadingException busy(String reason) {
    String message = reason + ". Try again in a moment";
    return new ReadingException(
        message, new Reply.Refused(Reply.Reason.RESOURCE_EXHAUSTED, message, -1));
  }

  /// The share of one request. Its limit depends on the heap that is free now.
  public Share open() {
    long budget =
        Math.clamp(freeBytes() * 2 / 3, leastBytes(), Math.max(leastBytes(), heap.maxBytes() / 3));
    return new Share(null, budget);
  }

  private long freeBytes() {
    return heap.maxBytes() / 4 * 3 - heap.usedBytes();
  }

  /// Ordinary instances can be analyzed also on a full broker.
  private long leastBytes() {
    return Math.max(4 * MB, heap.maxBytes() / 32);
  }

  private synchronized boolean take(Share request, long bytes) {
    long own = request.bytes + bytes;
    if (own > request.limitBytes()) return false;
    // The state can grow meanwhile, and an estimate can be too low.
    if (own / MB > request.bytes / MB && own > leastBytes() && freeBytes() < 0) return false;
    if (takenBytes + bytes > request.budgetBytes)
      throw busy("Other replays or explanations are using the memory");
    takenBytes += bytes;
    return true;
  }

  private synchronized void giveBack(long bytes) {
    takenBytes -= bytes;
  }

  /// What a request or a part of its work holds. Used by one thread at a time.
  public final class Share implements AutoCloseable {
    private final @Nullable Share whole;
    private final long budgetBytes;
    private long bytes;

    private Share(@Nullable Share whole, long budgetBytes) {
      this.whole = whole;
      this.budgetBytes = budgetBytes;
    }

    /// A part that can be given back earlier. Closing this share ends it too; do not close it then.
    public Share part() {
      return new Share(this, budgetBytes);
    }

    /// Takes bytes, unless the request would exceed its limit.
    ///
    /// @throws ReadingException with RESOURCE_EXHAUSTED if other requests hold the memory
    public boolean tryTake(long more) {
      boolean fits = whole == null ? take(this, more) : whole.tryTake(more);
      if (fits) bytes += more;
      return fits;
    }

    /// What this share and its parts hold.
    public long bytes() {
      return bytes;
    }

    /// For the whole request. The rest of the budget lets small requests run beside a large one.
    public long limitBytes() {
      return budgetBytes / 4 * 3;
    }

    /// For the expressions and engines of the request.
    public HeapLimits workLimits() {
      return HeapLimits.forWorkIn(limitBytes());
    }

    /// Gives everything back. The share can be used again afterward.
    public void clear() {
      for (Share each = whole; each != null; each = each.whole) each.bytes -= bytes;
      giveBack(bytes);
      bytes = 0;
    }

    @Override
    public void close() {
      clear();
    }
  }
}
