package io.skep.adapter.sbe;

import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.RecvByteBufAllocator.DelegatingHandle;
import io.skep.threads.Arrivals;

/// How much is read from a connection at a time: up to a megabyte, as Netty has it for sockets, but
/// no more once there is plenty to do. What is read counts as under way, and of thousands of
/// requests that come at once most would be refused before the first was looked at.
final class ReadsInTurn extends AdaptiveRecvByteBufAllocator {
  private static final int LEAST_BYTES = 64;
  private static final int FIRST_BYTES = 2 * 1024;

  /// Some 150 requests, if they are small. With a quarter of the reads, of four times as much, more
  /// come before anybody asks whether they are plenty.
  private static final int MOST_BYTES = 16 * 1024;

  private static final int MOST_READS = 64;

  ReadsInTurn() {
    super(LEAST_BYTES, FIRST_BYTES, MOST_BYTES);
    maxMessagesPerRead(MOST_READS);
  }

  @Override
  @SuppressWarnings("deprecation")
  public Handle newHandle() {
    return new DelegatingHandle(super.newHandle()) {
      @Override
      public boolean continueReading() {
        return super.continueReading() && !Arrivals.arePlenty();
      }
    };
  }
}
