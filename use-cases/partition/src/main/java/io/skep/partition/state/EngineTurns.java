package io.skep.partition.state;

import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.EngineRestore;
import io.skep.domain.engine.EngineSurvey;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.kernel.store.Archive;
import io.skep.domain.engine.kernel.store.ArchiveException;
import io.skep.domain.expression.ProcessReader;
import io.skep.partition.resources.HeapRoom;
import io.skep.partition.resources.SharedDefinitions;
import io.skep.port.in.PartitionSettings;
import io.skep.port.out.Checkpoint;
import io.skep.port.out.Clock;
import io.skep.port.out.PartitionMetrics;
import io.skep.port.out.PartitionMetrics.Work;
import io.skep.port.out.RecordSink;
import io.skep.port.out.StoredState;
import io.skep.port.out.history.HistoryFeed;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// A partition's engine, which the thread that applies entries and the one that takes a checkpoint
/// use in turns.
public final class EngineTurns {
  /// How often to look whether the engine is free before the thread sleeps: for some 0.1 ms.
  private static final int LOOKS = 4_000;

  /// How long a survey may keep the engine from its work at once.
  private static final long SURVEY_NANOS = 500_000;

  /// What a small instance takes while it is in memory.
  private static final long RESIDENT_BYTES = 2_000;

  private final int partitionId;
  private final PartitionOrigin origin;
  private final PartitionSettings settings;
  private final ProcessReader reader;
  private final Clock clock;
  private final PartitionMetrics metrics;
  private final RecordSink recordSink;

  /// Fair, so that who applies entries is next after each slice of a checkpoint.
  private final Lock turn = new ReentrantLock(true);

  private final ResidentBytes large;
  private final SharedDefinitions definitions;
  private final ReplayCost replay = new ReplayCost();

  /// This partition's share of the heap.
  private final long shareBytes;

  /// Whether a restore has failed and left a part of a state.
  private boolean isIncomplete;

  private Engine engine;
  private ResidentLimit residents;
  private int checkpointAt;
  private volatile long restoredPosition;
  private volatile boolean wantsCheckpoint;
  private volatile int excessResidents;

  public EngineTurns(
      PartitionOrigin origin,
      PartitionSettings settings,
      ProcessReader reader,
      Clock clock,
      PartitionMetrics metrics,
      RecordSink recordSink,
      HeapRoom heap) {
    this.partitionId = origin.partitionId();
    this.origin = origin;
    this.settings = settings;
    definitions = heap.definitions();
    this.reader = definitions.caching(reader);
    shareBytes = heap.maxBytes() / settings.replicasPerBroker();
    this.clock = clock;
    this.metrics = metrics;
    this.recordSink = recordSink;
    large = new ResidentBytes(heap);
    use(newEngine());
  }

  private void use(Engine other) {
    engine = other;
    large.clear();
    replay.reset();
    residents = new ResidentLimit(settings.residentLimit());
    checkpointAt = residents.current();
  }

  private Engine newEngine() {
    var made = new Engine(partitionId, origin.messagePartitions(), reader, recordSink.isOpen());
    made.beginBehind(origin.base());
    return made;
  }

  /// To be used [#inTurn] only.
  public Engine engine() {
    return engine;
  }

  public void inTurn(Runnable work) {
    awaitTurn();
    try {
      work.run();
    } finally {
      turn.unlock();
    }
  }

  /// Looks at the engine between two entries. From any thread.
  public <T> T read(Function<Engine, T> look) {
    turn.lock();
    try {
      return look.apply(engine);
    } finally {
      turn.unlock();
    }
  }

  /// Runs the work like [#inTurn] if the engine becomes free in time, and returns whether it did.
  public boolean tryInTurn(long waitMs, Runnable work) {
    try {
      if (!turn.tryLock(waitMs, TimeUnit.MILLISECONDS)) return false;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
    try {
      work.run();
      return true;
    } finally {
      turn.unlock();
    }
  }

  /// A step of a checkpoint takes less time than it takes to be woken.
  private void awaitTurn() {
    for (int i = 0; i < LOOKS; i++) {
      if (turn.tryLock()) return;
      Thread.onSpinWait();
    }
    turn.lock();
  }

  /// Entries have been applied. In turn.
  public void applied() {
    var aggregates = engine.state().aggregates();
    excessResidents = aggregates.presentCount() - checkpointAt;
    wantsCheckpoint = excessResidents > 0;
    large.loaded(aggregates.large());
    large.applied(engine.state(), engine.partitionCount());
    metrics.idempotencyKeys(partitionId, engine.state().idempotencyKeys().count());
  }

  /// Counts what an entry has cost, which a restart would spend again. In turn.
  ///
  /// @param records its commands and events
  public void spent(int records, long nanos) {
    replay.applied(records, nanos);
  }

  /// See [io.skep.port.out.Replica#hasLongReplay].
  public boolean hasLongReplay() {
    return replay.isHigh();
  }

  /// What large turns have left in memory.
  public ResidentBytes large() {
    return large;
  }

  /// See [io.skep.port.out.Replica#wantsCheckpoint].
  public boolean wantsCheckpoint() {
    return wantsCheckpoint || large.wantsEviction();
  }

  /// See [io.skep.port.out.Replica#needsCheckpoint].
  public boolean needsCheckpoint() {
    return large.needsEviction(shareBytes) || (wantsCheckpoint && hasTooManyResidents());
  }

  private boolean hasTooManyResidents() {
    return isTooMany(read(_ -> engine.state().aggregates().presentCount() - checkpointAt));
  }

  private boolean isTooMany(int excessResidents) {
    return excessResidents * RESIDENT_BYTES > shareBytes / 8;
  }

  /// Like [#needsCheckpoint], as of the last entry or checkpoint. It needs no lock.
  public boolean isOverfull() {
    return large.needsEviction(shareBytes) || isTooMany(excessResidents);
  }

  /// See [io.skep.port.out.Replica#checkpoint].
  ///
  /// @param secureHistory takes its position before anything is written, and may throw
  public Checkpoint checkpoint(LongConsumer secureHistory) {
    long startNanos = clock.nanoTime();
    turn.lock();
    try {
      long position = engine.position();
      replay.reset();
      return new ReplicaCheckpoint(
          engine.checkpoint(),
          this,
          clock,
          large.checkpointBegins(residents.current()),
          () -> persist(position, secureHistory),
          this::checkpointed);
    } finally {
      busy(Work.CHECKPOINT_BEGIN, startNanos);
      turn.unlock();
    }
  }

  /// What the log tells before the checkpoint is told by nobody any more.
  private void persist(long position, LongConsumer secureHistory) {
    recordSink.persist(partitionId, position);
    secureHistory.accept(position);
  }

  /// Does something for a checkpoint, of which there may be many in a row.
  ///
  /// @return what that gives
  boolean step(BooleanSupplier step) {
    turn.lock();
    long startNanos = clock.nanoTime();
    try {
      return step.getAsBoolean();
    } finally {
      // Before the other thread goes on, which may be in place of this one.
      busy(Work.CHECKPOINT_STEP, startNanos);
      turn.unlock();
    }
  }

  /// For a history that does not know what was before.
  public HistoryFeed.Backfill survey() {
    return new Backfill();
  }

  /// A survey that begins when it is first asked while the engine is at a position or behind it. It
  /// never ends if another state takes the place of that one. From any thread.
  public HistoryFeed.Backfill surveyFrom(long position) {
    return new LaterBackfill(position);
  }

  private final class LaterBackfill implements HistoryFeed.Backfill {
    private final long from;
    private @Nullable Backfill begun;

    private LaterBackfill(long from) {
      this.from = from;
    }

    @Override
    public boolean next(Consumer<Event> events) {
      return step(
          () -> {
            if (isIncomplete || engine.position() < from) return true;
            if (begun == null) begun = new Backfill();
            return begun.nextInTurn(events) || begun.surveyed != engine;
          });
    }

    @Override
    public long position() {
      return begun == null ? 0 : begun.position();
    }
  }

  private final class Backfill implements HistoryFeed.Backfill {
    private final Engine surveyed = engine;
    private final EngineSurvey survey = new EngineSurvey(surveyed);
    private final long timeMs = surveyed.nowMs();
    private long position;
    private long generation = definitions.generation();

    @Override
    public boolean next(Consumer<Event> events) {
      return step(() -> nextInTurn(events));
    }

    private boolean nextInTurn(Consumer<Event> events) {
      position = surveyed.position();
      long endNanos = clock.nanoTime() + SURVEY_NANOS;
      boolean isMore = true;
      // Another state has taken its place, and is surveyed anew.
      while (isMore && clock.nanoTime() < endNanos)
        isMore = surveyed == engine && survey.next(events);
      // Surveyed instances load their definitions, and no checkpoint may come to evict them.
      if (generation != definitions.generation()) surveyed.state().aggregates().evictDefinitions();
      generation = definitions.generation();
      return isMore;
    }

    @Override
    public long position() {
      return position;
    }

    @Override
    public long timeMs() {
      return timeMs;
    }
  }

  private void busy(Work work, long startNanos) {
    long nanos = clock.nanoTime() - startNanos;
    metrics.busy(partitionId, work, nanos);
  }

  /// A checkpoint is of no use to memory if all that is there is in use: the next one waits until
  /// there is more.
  private void checkpointed() {
    var aggregates = engine.state().aggregates();
    large.loaded(aggregates.large());
    large.checkpointed(engine.state());
    residents.adjust(aggregates.leftCount(), aggregates.returnedCount());
    int resident = aggregates.presentCount();
    checkpointAt = Math.max(residents.current(), resident + resident / 4);
    excessResidents = 0;
  }

  /// The position of the checkpoint that the engine has gone on from, 0 if there was none.
  public long restoredPosition() {
    return restoredPosition;
  }

  /// See [io.skep.port.out.Replica#use].
  public void use(Archive archive) {
    engine.use(archive);
  }

  /// See [io.skep.port.out.Replica#restore].
  public void restore(StoredState stored) throws IOException {
    // Readers wait meanwhile, because the engine has only a part of its state.
    turn.lock();
    try {
      replaceState(stored);
    } catch (CorruptStateException | ArchiveException e) {
      throw new IOException(e.getMessage(), e);
    } finally {
      turn.unlock();
    }
  }

  private void replaceState(StoredState stored) throws IOException {
    boolean wasEmpty = engine.position() == origin.base();
    Engine restored = newEngine();
    var restore = new EngineRestore(restored, stored.head(), reader, stored.archive());
    // The former state goes first: the heap of a follower may have no room for both.
    use(restored);
    isIncomplete = true;
    try {
      stored.forEachIndexed(EngineRestore.INDEX_VERSION, new Restoring(restore));
      restore.end();
      isIncomplete = false;
    } finally {
      // At a start, an older snapshot or the log is tried next. Otherwise the replica stops.
      if (isIncomplete && wasEmpty) {
        use(newEngine());
        isIncomplete = false;
      }
    }
    restoredPosition = restored.position();
    large.loaded(restored.state().aggregates().large());
  }

  private record Restoring(EngineRestore restore) implements StoredState.IndexVisitor {
    @Override
    public boolean has(long key) {
      return restore.has(key);
    }

    @Override
    public byte[] record(long key, long place, byte[] bytes) {
      return restore.aggregate(key, place, bytes);
    }

    @Override
    public void entry(long key, long place, int recordBytes, StateReader entry) {
      restore.indexEntry(key, place, recordBytes, entry);
    }
  }
}
