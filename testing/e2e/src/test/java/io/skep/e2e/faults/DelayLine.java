package io.skep.e2e.faults;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/// A TUN device that returns each packet to the kernel after a delay. It replaces `netem`, which
/// some kernels lack, and lasts as long as the JVM.
final class DelayLine {
  // From <fcntl.h>, <linux/if.h> and <linux/if_tun.h>.
  private static final int O_RDWR = 2;
  private static final long TUNSETIFF = 0x400454caL;
  private static final short IFF_TUN_NO_PI = 0x1001;
  private static final int IFREQ_BYTES = 40;
  private static final int IFREQ_FLAGS_OFFSET = 16;

  private static final long PACKET_BYTES = 65_536;
  private static final FunctionDescriptor TRANSFER =
      FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG);
  private static final MethodHandle READ = function("read", TRANSFER);
  private static final MethodHandle WRITE = function("write", TRANSFER);
  private static final MethodHandle OPEN =
      function("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT));
  private static final MethodHandle IOCTL =
      function(
          "ioctl",
          FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS),
          Linker.Option.firstVariadicArg(2));

  private final ScheduledExecutorService writer =
      Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());
  private final MemorySegment incoming = Arena.global().allocate(PACKET_BYTES);
  private final MemorySegment outgoing = Arena.global().allocate(PACKET_BYTES);
  private final Duration delay;
  private final int file;

  /// Creates the device in the JVM's network namespace.
  DelayLine(String name, Duration delay) {
    this.delay = delay;
    try (var arena = Arena.ofConfined()) {
      file = (int) call(OPEN, arena.allocateFrom("/dev/net/tun"), O_RDWR);
      MemorySegment request = arena.allocate(IFREQ_BYTES, Long.BYTES);
      request.setString(0, name);
      request.set(JAVA_SHORT, IFREQ_FLAGS_OFFSET, IFF_TUN_NO_PI);
      if (file < 0 || call(IOCTL, file, TUNSETIFF, request) < 0)
        throw new IllegalStateException("Expected to create the TUN device " + name);
    }
    Thread.ofPlatform().daemon().name(name).start(this::receive);
  }

  private void receive() {
    while (true) {
      long length = call(READ, file, incoming, PACKET_BYTES);
      if (length < 0) throw new IllegalStateException("Expected to read from the TUN device");
      byte[] packet = incoming.asSlice(0, length).toArray(JAVA_BYTE);
      var _ = writer.schedule(() -> send(packet), delay.toNanos(), NANOSECONDS);
    }
  }

  /// A packet that the kernel refuses is lost, as on any network.
  private void send(byte[] packet) {
    outgoing.copyFrom(MemorySegment.ofArray(packet));
    var _ = call(WRITE, file, outgoing, (long) packet.length);
  }

  @SuppressWarnings("restricted")
  private static MethodHandle function(
      String name, FunctionDescriptor type, Linker.Option... options) {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), type, options);
  }

  private static long call(MethodHandle function, Object... arguments) {
    try {
      return ((Number) function.invokeWithArguments(arguments)).longValue();
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }
}
