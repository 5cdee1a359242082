package io.skep.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.concurrent.Ticker;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Fires [Missed] if a client takes too long to send. Single bytes renew nothing: a head has a
/// fixed time, and a body earns time by its bytes, but never more than the grace.
///
/// A request only moves a number; the one timer looks at it when it fires.
final class ReadDeadline extends ChannelInboundHandlerAdapter {
  private static final long NANOS_PER_BYTE =
      TimeUnit.SECONDS.toNanos(1) / ServerLimits.LEAST_BYTES_PER_SECOND;

  /// Keeps sums of nanoseconds from overflowing.
  private static final long LONGEST_NANOS = TimeUnit.DAYS.toNanos(3650);

  /// The event for handlers further on.
  enum Missed {
    REQUEST,
    HEAD,
    BODY
  }

  private final Ticker clock;
  private final long idleNanos;
  private final long graceNanos;

  /// `null` while it is the server's turn.
  private @Nullable Missed awaited;

  private long dueAtNanos;
  private @Nullable Future<?> timer;

  /// @param clock of the event loop that runs the timer
  ReadDeadline(ServerLimits limits, Ticker clock) {
    this.clock = clock;
    idleNanos = Math.min(TimeUnit.NANOSECONDS.convert(limits.idle()), LONGEST_NANOS);
    graceNanos = limits.grace().toNanos();
  }

  void awaitRequest() {
    await(Missed.REQUEST, idleNanos);
  }

  void awaitBody() {
    await(Missed.BODY, graceNanos);
  }

  void awaitNothing() {
    awaited = null;
  }

  /// The server reads on after a pause, which does not count against the client.
  void resumed() {
    if (awaited == Missed.BODY) awaitBody();
  }

  void received(int bodyBytes) {
    dueAtNanos += Math.min(bodyBytes * NANOS_PER_BYTE, clock.nanoTime() + graceNanos - dueAtNanos);
  }

  private void await(Missed what, long inNanos) {
    awaited = what;
    dueAtNanos = clock.nanoTime() + inNanos;
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    awaitRequest();
    look(context);
    context.fireChannelActive();
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object bytes) {
    if (awaited == Missed.REQUEST) await(Missed.HEAD, graceNanos);
    context.fireChannelRead(bytes);
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    if (timer != null) timer.cancel(false);
    context.fireChannelInactive();
  }

  private void look(ChannelHandlerContext context) {
    if (!context.channel().config().isAutoRead()) resumed();
    Missed missed = awaited;
    if (missed != null && dueAtNanos - clock.nanoTime() <= 0) {
      awaited = null;
      context.fireUserEventTriggered(missed);
    }
    if (!context.channel().isActive()) return;
    // No deadline that is set meanwhile can be earlier than this.
    long inNanos = Math.min(idleNanos, graceNanos);
    if (awaited != null) inNanos = Math.min(inNanos, dueAtNanos - clock.nanoTime());
    timer = context.executor().schedule(() -> look(context), inNanos, TimeUnit.NANOSECONDS);
  }
}
