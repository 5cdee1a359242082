package io.skep.adapter.sbe;

import dagger.Lazy;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import io.skep.port.in.PartitionCommands;
import io.skep.port.out.ServingThreads;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// The threads of this process that serve connections, those of clients as well as those between
/// members. What such a thread has read it also follows up (see [io.skep.threads.Arrivals]). They
/// start when they are first needed.
@Singleton
public final class EventLoops implements ServingThreads {
  /// How much may wait in a channel before it counts as full, and how little before it does not.
  static final WriteBufferWaterMark WATER_MARK = new WriteBufferWaterMark(256 * 1024, 512 * 1024);

  private static final int MOST_THREADS = 16;

  private final EventLoopGroup group;

  /// @param partitions those of a broker, whose other threads need cores as well
  @Inject
  EventLoops(Optional<Lazy<PartitionCommands>> partitions) {
    this(threads(Runtime.getRuntime().availableProcessors(), partitions.isPresent()));
  }

  EventLoops(int threads) {
    group =
        new MultiThreadIoEventLoopGroup(
            threads, new DefaultThreadFactory("event-loop", true), ArrivalsIoHandler.factory());
  }

  /// What fewer of them read goes together, and they are in each other's way less: with two cores
  /// and eight connections one carried 1.5 to 1.7 times what two did.
  static int threads(int cores, boolean isBroker) {
    return Math.clamp(isBroker ? cores / 2 : cores, 1, MOST_THREADS);
  }

  EventLoopGroup group() {
    return group;
  }

  @Override
  public List<EventExecutor> all() {
    var all = new ArrayList<EventExecutor>();
    group.forEach(all::add);
    return List.copyOf(all);
  }

  /// To be called once nobody has connections any more.
  public void stop() {
    group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}
