package io.skep.adapter.sbe;

import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.IoRegistration;
import io.netty.channel.nio.NioIoHandler;
import io.skep.threads.Arrivals;

/// Does the input and output of an event loop, and has what it reads at once from all connections
/// followed up together.
final class ArrivalsIoHandler implements IoHandler {
  private final IoHandler sockets;

  private ArrivalsIoHandler(IoHandler sockets) {
    this.sockets = sockets;
  }

  static IoHandlerFactory factory() {
    IoHandlerFactory sockets = NioIoHandler.newFactory();
    return loop -> new ArrivalsIoHandler(sockets.newHandler(loop));
  }

  @Override
  public int run(IoHandlerContext context) {
    Arrivals.begin();
    try {
      return sockets.run(Arrivals.isLeft() ? new WithoutWaiting(context) : context);
    } finally {
      Arrivals.end();
    }
  }

  /// There is more to do than to look at the connections.
  private record WithoutWaiting(IoHandlerContext context) implements IoHandlerContext {
    @Override
    public boolean canBlock() {
      return false;
    }

    @Override
    public long delayNanos(long currentTimeNanos) {
      return context.delayNanos(currentTimeNanos);
    }

    @Override
    public long deadlineNanos() {
      return context.deadlineNanos();
    }

    @Override
    public void reportActiveIoTime(long activeNanos) {
      context.reportActiveIoTime(activeNanos);
    }

    @Override
    public boolean shouldReportActiveIoTime() {
      return context.shouldReportActiveIoTime();
    }
  }

  @Override
  public void initialize() {
    sockets.initialize();
  }

  @Override
  public void prepareToDestroy() {
    sockets.prepareToDestroy();
  }

  @Override
  public void destroy() {
    sockets.destroy();
  }

  @Override
  public IoRegistration register(IoHandle handle) throws Exception {
    return sockets.register(handle);
  }

  @Override
  public void wakeup() {
    sockets.wakeup();
  }

  @Override
  public boolean isCompatible(Class<? extends IoHandle> type) {
    return sockets.isCompatible(type);
  }
}
