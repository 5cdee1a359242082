package io.skep.partition.resources;

import io.skep.policy.heap.CommandRoom;
import io.skep.policy.heap.PartitionHeap;
import io.skep.port.in.CommandSizeLimit;
import io.skep.port.in.PartitionSettings;
import io.skep.port.out.HeapMemory;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.Scheduler;
import io.skep.threads.RegularLook;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/// Looks at the heap from time to time, so that nothing new is begun while there is hardly room for
/// what has been begun. A broker that is out of heap ends, and would do so again after each start.
@Singleton
public final class HeapRoom {
  static final long INTERVAL_MS = 1_000;

  /// Percent of the heap that have to be free beyond a limit before what it stopped goes on.
  private static final int MARGIN = 10;

  /// The heap is [HeapPressure#TIGHT] from this many percent below the limit for instances.
  private static final int TIGHT_MARGIN = 15;

  /// Collections leave garbage for later ones. After so many looks it is state that takes the room.
  static final int LOOKS = 3;

  private static final long MB = 1 << 20;

  /// A smaller heap keeps only its proportion of a [Limit]'s reserve for replication free.
  private static final long FULL_RESERVE_HEAP_BYTES = 192 * MB;

  private final HeapMemory heap;
  private final RegularLook looks;
  private final OperatorLog log;
  private final CommandRoom commands;
  private final CommandSizeLimit commandSize;
  private final LongSupplier partitionBytes;

  /// The sum of the partitions' [ResidentBytes].
  private final AtomicLong largeState = new AtomicLong();

  private final StateSize state;

  private final BrokerHolds holds = new BrokerHolds();

  private volatile boolean isTight;
  private final SharedDefinitions definitions;

  /// With less the collector is busy with nothing but finding room.
  private final Limit instances = new Limit(15, 16 * MB, 48 * MB, "instances are created");

  /// The same for other processes, while the one that has filled the heap is held.
  private final Limit instancesBesideHolds =
      new Limit(12, 14 * MB, 42 * MB, "instances of any process are created");

  /// Instances that wait for messages and signals could not end without, so these are taken for
  /// longer. But some are kept, and some create instances.
  private final Limit messages =
      new Limit(10, 12 * MB, 36 * MB, "messages and signals are accepted");

  private final List<Limit> limits = List.of(instances, instancesBesideHolds, messages);

  @Inject
  HeapRoom(HeapMemory heap, Scheduler scheduler, OperatorLog log, PartitionSettings partitions) {
    this(
        heap,
        scheduler,
        log,
        CommandSizeLimit.of(heap.maxBytes(), partitions),
        () -> PartitionHeap.of(heap.maxBytes(), partitions));
  }

  HeapRoom(HeapMemory heap, Scheduler scheduler, OperatorLog log) {
    this(heap, scheduler, log, CommandSizeLimit.NONE, heap::maxBytes);
  }

  private HeapRoom(
      HeapMemory heap,
      Scheduler scheduler,
      OperatorLog log,
      CommandSizeLimit commandSize,
      LongSupplier partitionBytes) {
    this.partitionBytes = partitionBytes;
    this.commandSize = commandSize;
    this.heap = heap;
    this.looks = new RegularLook(scheduler, INTERVAL_MS, this::look);
    this.log = log;
    commands = new CommandRoom(heap.maxBytes(), commandSize);
    state = new StateSize(heap);
    definitions = new SharedDefinitions(heap.maxBytes() / 8);
  }

  /// How large the heap may grow.
  public long maxBytes() {
    return heap.maxBytes();
  }

  /// See [PartitionHeap].
  public long partitionBytes() {
    return partitionBytes.getAsLong();
  }

  /// For the unanswered commands of all partitions, from whichever gateway.
  public CommandRoom commands() {
    return commands;
  }

  /// For one command.
  public CommandSizeLimit commandSize() {
    return commandSize;
  }

  /// The deployed files and parsed models of all partitions: an eighth of the heap.
  public SharedDefinitions definitions() {
    return definitions;
  }

  public void largeStateChanged(long byBytes) {
    largeState.addAndGet(byBytes);
  }

  /// How many bytes of large instances one turn may load.
  public long loadableBytes() {
    return heap.maxBytes() / 12;
  }

  /// Whether large instances and definitions take so much that they should be evicted.
  public boolean wantsEviction() {
    return largeState.get() > heap.maxBytes() / 16;
  }

  /// Whether they take so much that a command should wait until they are. The larger the command
  /// is, the sooner: it needs the rest of the heap to run.
  public boolean isFullOfLargeState(long footprint) {
    return wantsEviction() && largeState.get() + footprint > heap.maxBytes() / 3;
  }

  /// What there has to be for instances to be created and deployments to be taken.
  public Limit instances() {
    return instances;
  }

  /// Like [#instances], for the processes that are not held while another one is.
  public Limit instancesBesideHolds() {
    return instancesBesideHolds;
  }

  /// How full the heap is. Answers at once.
  public HeapPressure pressure() {
    if (!instancesBesideHolds.isEnough()) return HeapPressure.FULL;
    if (!instances.isEnough()) return HeapPressure.SHORT;
    return isTight || isFullOfLargeState(0) ? HeapPressure.TIGHT : HeapPressure.NORMAL;
  }

  public BrokerHolds holds() {
    return holds;
  }

  /// Whether any partition that this broker leads holds a process.
  public boolean isHolding() {
    return holds.isHolding();
  }

  /// What there has to be for messages and signals to be taken.
  public Limit messages() {
    return messages;
  }

  /// Looks once, and from then on each so often.
  public void start() {
    looks.start();
  }

  public void stop() {
    looks.stop();
  }

  private void look() {
    if (!instances.isEnough() || isHolding()) state.refusing();
    definitions.tick();
    if (state.hasRefused()) definitions.release();
    long closingBytes = Long.MAX_VALUE;
    for (Limit limit : limits)
      if (limit.enough && limit.shortLooks >= LOOKS - 1)
        closingBytes = Math.min(closingBytes, limit.mostBytes());
    long used = state.look(commands.takePeakBytes(), instances.mostBytes(), closingBytes);
    isTight = used > instances.mostBytes() - percent(TIGHT_MARGIN);
    // Once before anything is refused: what the cache holds may make the difference.
    if (instances.shortLooks == 0 && used > instances.mostBytes()) definitions.release();
    // The cache can grow again afterwards, and must not take the rest of the heap.
    if (used > messages.mostBytes()) definitions.release();
    for (Limit limit : limits) limit.look(used, state.isConfirmed());
  }

  /// What the state takes, to tell whether a large command fits beside it.
  public StateSize state() {
    return state;
  }

  private long percent(int percent) {
    return heap.maxBytes() / 100 * percent;
  }

  /// Something that is done only while state leaves enough of the heap.
  public final class Limit {
    private final int left;
    private final long leastLeftBytes;
    private final long reserveBytes;
    private final String done;

    /// One after the other that found more in use than there should be.
    private int shortLooks;

    private volatile boolean enough = true;

    /// @param left percent of the heap that state should leave
    /// @param leastLeftBytes the same, for requests and answers on their way, however small the
    ///   heap is
    /// @param reserveBytes the same, so that a full broker can still add replicas and send them
    ///   snapshots: that takes about 20 MB whatever the size of the heap
    /// @param done what is done then, for operators: "instances are created"
    private Limit(int left, long leastLeftBytes, long reserveBytes, String done) {
      this.reserveBytes = reserveBytes;
      this.left = left;
      this.leastLeftBytes = leastLeftBytes;
      this.done = done;
    }

    /// Whether there is room for it. Answers at once, as of the last look.
    public boolean isEnough() {
      return enough;
    }

    private void look(long used, boolean isConfirmed) {
      shortLooks = used > mostBytes() ? shortLooks + 1 : 0;
      if (enough && shortLooks >= LOOKS && isConfirmed) {
        enough = false;
        log.warn(
            "%s: no %s until instances have ended or messages have expired. To allow more, increase SKEP_MEMORY"
                .formatted(shortage(), done));
      } else if (!enough && used < mostBytes() - percent(MARGIN)) {
        enough = true;
        log.info(
            "%d MB of a heap of %d MB are in use: %s again"
                .formatted(used / MB, heap.maxBytes() / MB, done));
      }
    }

    private long mostBytes() {
      long scaledHeap = Math.min(heap.maxBytes(), FULL_RESERVE_HEAP_BYTES);
      long reserve = reserveBytes * scaledHeap / FULL_RESERVE_HEAP_BYTES;
      return heap.maxBytes() - Math.max(percent(left), Math.max(leastLeftBytes, reserve));
    }

    /// What is wrong while [#isEnough] says that something is.
    public String shortage() {
      long used = heap.usedBytes();
      // What has stopped goes on only well below the limit.
      long expected = used > mostBytes() ? mostBytes() : mostBytes() - percent(MARGIN);
      return "Expected at most %d MB of a heap of %d MB to be in use, but there are %d"
          .formatted(expected / MB, heap.maxBytes() / MB, used / MB);
    }
  }
}
