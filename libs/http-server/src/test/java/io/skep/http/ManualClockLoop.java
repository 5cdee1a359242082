package io.skep.http;

import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.MockTicker;
import io.netty.util.concurrent.Ticker;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// An event loop for real connections whose clock moves only when the test moves it.
final class ManualClockLoop extends SingleThreadIoEventLoop {
  /// Static, because the superclass reads it in its constructor.
  private static final MockTicker CLOCK = Ticker.newMockTicker();

  ManualClockLoop() {
    super(null, new DefaultThreadFactory("manual-clock", true), NioIoHandler.newFactory());
  }

  @Override
  public Ticker ticker() {
    return CLOCK;
  }

  /// A graceful shutdown waits for time to pass.
  @Override
  protected boolean confirmShutdown() {
    if (isShuttingDown()) CLOCK.advanceMillis(1);
    return super.confirmShutdown();
  }

  /// Reads what has arrived, moves the clock, and runs the timers that are due.
  void advance(long millis) {
    awaitNextRound();
    CLOCK.advanceMillis(millis);
    awaitNextRound();
  }

  /// A task that the loop itself schedules runs after the next poll of the connections.
  private void awaitNextRound() {
    var round = new CompletableFuture<Void>();
    execute(
        () -> {
          var _ = schedule(() -> round.complete(null), 0, TimeUnit.NANOSECONDS);
        });
    round.join();
  }
}
