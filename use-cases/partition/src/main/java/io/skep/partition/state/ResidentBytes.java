package io.skep.partition.state;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.State;
import io.skep.domain.engine.kernel.outbox.OutboxCommand;
import io.skep.domain.engine.kernel.store.LargeAggregates;
import io.skep.domain.engine.process.deployment.DeploymentCommand;
import io.skep.domain.limit.Footprint;
import io.skep.partition.resources.HeapRoom;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Estimates the heap that large turns have added to a partition's state, and requests a checkpoint
/// to evict it. Ordinary eviction counts instances, so it would overlook a few very large ones.
///
/// Written with the engine's lock held, read from any thread.
public final class ResidentBytes {
  /// A command's [Footprint] divided by this number stays in memory after the command has run.
  private static final int KEPT_PART = 4;

  /// The divisor for a deployment, whose parsed models stay in memory.
  private static final int KEPT_PART_OF_FILES = 2;

  /// If fewer jobs than this fit into one request, job activations count as large commands.
  private static final int FEW_JOBS = 32;

  /// What an element instance takes in memory, with its job and local variables.
  private static final long ELEMENT_BYTES = 700;

  /// Ordinary eviction by the number of instances assumes that each has no more elements.
  private static final int USUAL_ELEMENTS = 8;

  private final HeapRoom heap;
  private final UndeliveredFiles undelivered = new UndeliveredFiles();

  /// The generation of the shared definitions when this partition last evicted all its definitions.
  private volatile long generation;

  /// The bytes added since the current or last checkpoint began.
  private long ofInstances;

  private long ofDefinitions;
  private long largestTurn;

  /// The [#wideElements] after the last entry, and how many came since a checkpoint last began.
  private long wide;

  private long addedElements;

  /// How many of them the last checkpoint could not evict, because they were in use.
  private long keptElements;

  /// The bytes that the running checkpoint will evict.
  private long evicting;

  private volatile long counted;
  private boolean isClosed;

  /// The size of the largest instance on disk; 0 if all large ones together fit into memory.
  private volatile long largestStored;

  private volatile long[] hugeKeys = {};
  private volatile Set<String> jobTypes = Set.of();
  private int changesSeen = -1;

  ResidentBytes(HeapRoom heap) {
    this.heap = heap;
    generation = heap.definitions().generation();
  }

  /// Counts what a turn has added to the state.
  public void turn(Command command, List<Event> events) {
    if (events.isEmpty()) return;
    long footprint = Footprint.of(command);
    if (command.itself() instanceof DeploymentCommand) {
      ofDefinitions += footprint / KEPT_PART_OF_FILES;
      heap.state().deployed(footprint / KEPT_PART_OF_FILES);
      undelivered.expect();
      return;
    }
    // Definitions from partition 1 count as if they were not shared: when the log is replayed, the
    // partitions do not reach them at the same time.
    long received = command instanceof OutboxCommand ? Footprint.ofDeployed(events) : 0;
    ofDefinitions += received;
    long made = Footprint.ofEvents(events) - received;
    add(Math.max(footprint / KEPT_PART, made - Footprint.ORDINARY_BYTES));
  }

  /// Counts the instances that were loaded from disk, and notes the size of the largest stored one.
  void loaded(LargeAggregates stored) {
    add(stored.takeLoadedBytes());
    if (stored.changes() != changesSeen) {
      changesSeen = stored.changes();
      hugeKeys = stored.hugeKeys();
      jobTypes = new HashSet<>(stored.jobTypes());
    }
    if (stored.largestBytes() == 0 && largestStored == 0) return;
    largestStored = stored.totalBytes() > heap.loadableBytes() ? stored.largestBytes() : 0;
  }

  /// Whether a process instance is so large that only a few like it fit into memory.
  public boolean isHuge(long processInstanceKey) {
    return largestStored > 0 && Arrays.binarySearch(hugeKeys, processInstanceKey) >= 0;
  }

  /// How many jobs one request may take. The instance of each is loaded, whatever variables the
  /// worker asks for, and stays until a checkpoint.
  public int mostJobs(String type) {
    long largest = largestStored;
    return largest == 0 || !jobTypes.contains(type)
        ? Integer.MAX_VALUE
        : Math.clamp(heap.loadableBytes() / largest, 1, Integer.MAX_VALUE);
  }

  /// The footprint of a request for so many jobs; 0 unless instances are so large that it matters.
  public long loadedBy(String type, int maxJobs) {
    return mostJobs(type) < FEW_JOBS ? KEPT_PART * largestStored * maxJobs : 0;
  }

  /// Counts the bytes that a turn has created or loaded, unless they are few.
  private void add(long bytes) {
    if (bytes < Footprint.ORDINARY_BYTES / KEPT_PART) return;
    ofInstances += bytes;
    largestTurn = Math.max(largestTurn, bytes);
  }

  /// Updates the estimate after a log entry.
  void applied(State state, int partitionCount) {
    undelivered.measure(state, partitionCount);
    int residents = state.aggregates().presentCount();
    // Instances that have ended take no memory.
    ofInstances = Math.min(ofInstances, residents * largestTurn);
    long before = wide;
    wide = wideElements(state);
    addedElements += Math.max(0, wide - before);
    keptElements = Math.min(keptElements, wide);
    countAll();
  }

  private void countAll() {
    count(ofInstances + ofDefinitions + evicting + (wide - keptElements) * ELEMENT_BYTES);
  }

  /// The elements in memory of instances that have unusually many. The largest instance does not
  /// count, because evicting it while it runs would only load it again.
  private static long wideElements(State state) {
    long usual = (long) USUAL_ELEMENTS * state.aggregates().presentCount();
    return Math.max(0, state.elements().size() - state.elements().largestInMemory() - usual);
  }

  /// Whether there should be a checkpoint that evicts all that it can.
  boolean wantsEviction() {
    return (counted > 0 && heap.wantsEviction()) || generationsBehind() > 0;
  }

  private long generationsBehind() {
    return heap.definitions().generation() - generation;
  }

  /// Whether so much awaits eviction that a checkpoint must precede the next entry.
  ///
  /// @param shareBytes this partition's share of the heap
  boolean needsEviction(long shareBytes) {
    return (counted > shareBytes / 4 && heap.wantsEviction()) || generationsBehind() > 1;
  }

  /// Whether deployments have to wait until other partitions have received earlier ones.
  public boolean isFullOfUndeliveredFiles() {
    return undelivered.bytes() > heap.maxBytes() / 32;
  }

  /// Whether a large command has to wait until a checkpoint has evicted state.
  public boolean isFull(long footprint) {
    return counted > 0 && heap.isFullOfLargeState(footprint);
  }

  /// How many instances and definitions may stay in memory after a checkpoint.
  record Kept(int instances, int definitions) {}

  /// Decides what a starting checkpoint keeps in memory. A checkpoint that evicts by count alone
  /// leaves the estimate unchanged.
  ///
  /// @param usual how many instances and definitions stay in memory while the heap has room
  Kept checkpointBegins(int usual) {
    addedElements = 0;
    if (!wantsEviction()) return new Kept(usual, usual);
    // Definitions in use would have to be parsed again, so they go only if they are the cause.
    long current = heap.definitions().generation();
    boolean evictsDefinitions = ofDefinitions >= counted - ofDefinitions || current != generation;
    generation = current;
    evicting += ofInstances + (evictsDefinitions ? ofDefinitions : 0);
    ofInstances = 0;
    largestTurn = 0;
    if (evictsDefinitions) ofDefinitions = 0;
    return new Kept(0, evictsDefinitions ? 0 : usual);
  }

  /// Called after a checkpoint is stored and has evicted.
  void checkpointed(State state) {
    wide = wideElements(state);
    keptElements = Math.max(0, wide - addedElements);
    evicted();
  }

  private void evicted() {
    evicting = 0;
    countAll();
  }

  /// Resets the estimate after the state was dropped from memory.
  void clear() {
    ofInstances = 0;
    ofDefinitions = 0;
    generation = heap.definitions().generation();
    wide = 0;
    keptElements = 0;
    changesSeen = -1;
    undelivered.expect();
    evicted();
  }

  /// Removes a closed replica's bytes from the broker's total. Thread-safe.
  public synchronized void close() {
    recount(0);
    isClosed = true;
  }

  private void count(long bytes) {
    if (bytes != counted) recount(bytes);
  }

  private synchronized void recount(long bytes) {
    if (isClosed) return;
    heap.largeStateChanged(bytes - counted);
    counted = bytes;
  }
}
