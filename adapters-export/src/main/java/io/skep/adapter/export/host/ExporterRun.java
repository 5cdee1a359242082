package io.skep.adapter.export.host;

import io.camunda.zeebe.exporter.api.Exporter;
import io.camunda.zeebe.exporter.api.context.Controller;
import io.camunda.zeebe.exporter.api.context.ScheduledTask;
import io.skep.adapter.export.stream.RecordReader;
import io.skep.adapter.export.stream.StoredRecord;
import io.skep.adapter.export.typed.RecordTypes;
import io.skep.adapter.export.typed.TypedRecord;
import io.skep.adapter.export.typed.TypedRecords;
import io.skep.domain.engine.export.ExportPhase;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An exporter at work on a partition that this broker leads, on a thread of its own: from when it
/// is opened until it is closed, all calls of it come from there.
final class ExporterRun implements Controller {
  private static final Logger LOG = LoggerFactory.getLogger(ExporterRun.class);
  private static final long FIRST_RETRY_MS = 50;
  private static final long LAST_RETRY_MS = 10_000;
  private static final long NANOS_PER_MS = 1_000_000;
  private static final long HANGS_NANOS = 30_000 * NANOS_PER_MS;

  /// While nothing happens, it looks so often whether it should go on.
  private static final long REST_NANOS = 1_000 * NANOS_PER_MS;

  private final ExporterSettings settings;
  private final int partitionId;
  private final Supplier<Exporter> exporters;
  private final ExporterContext context;
  private final RecordReader reader;
  private final TypedRecords records;
  private final Supplier<ExportPhase> phase;
  private final LongSupplier distributed;
  private final Thread thread;
  private final DueTasks tasks = new DueTasks();
  private final CountDownLatch ended = new CountDownLatch(1);

  private Exporter exporter;
  private TypedRecord current;
  private long given;

  /// The last record that was not for it.
  private long passed;

  /// What kind of task has failed, `null` if they work.
  private Class<?> failedTask;

  private long retryMs;
  private long retryAtNanos;

  private volatile boolean closing;
  private volatile boolean resting;
  private volatile long acknowledged;
  private volatile byte[] metadata;
  private volatile String problem = "";

  /// When the call that is under way began, 0 if none is.
  private volatile long busySinceNanos;

  /// Which call was last said to take long.
  private long complainedOf;

  /// @param exporters makes a new one each time
  /// @param distributed up to where the replicas know that it needs nothing
  /// @param position up to which it has all records
  ExporterRun(
      ExporterSettings settings,
      int partitionId,
      Supplier<Exporter> exporters,
      ExporterContext context,
      RecordReader reader,
      TypedRecords records,
      Supplier<ExportPhase> phase,
      LongSupplier distributed,
      long position,
      byte[] metadata) {
    this.settings = settings;
    this.partitionId = partitionId;
    this.exporters = exporters;
    this.context = context;
    this.reader = reader;
    this.records = records;
    this.phase = phase;
    this.distributed = distributed;
    this.acknowledged = position;
    this.given = position;
    this.metadata = metadata;
    this.thread =
        Thread.ofPlatform()
            .daemon()
            .name("exporter-%s-%d".formatted(settings.id(), partitionId))
            .unstarted(this::run);
  }

  /// @param before what has to have ended, as there is to be one at a time; `null` if none
  void start(ExporterRun before) {
    if (before == null || before.ended.getCount() == 0) thread.start();
    else Thread.startVirtualThread(() -> after(before));
  }

  private void after(ExporterRun before) {
    try {
      before.ended.await();
      thread.start();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  // ---- the exporter's thread

  private void run() {
    try {
      while (!closing && !open()) {
        backOff();
        while (!closing && isBackingOff()) rest();
      }
      while (!closing) {
        runDueTasks();
        if (closing) break;
        if (mayExport() && hasRecord()) export();
        else rest();
      }
    } finally {
      call("close its files", reader::close);
      if (exporter != null) call("close", exporter::close);
      ended.countDown();
    }
  }

  private boolean open() {
    discard();
    boolean done =
        call(
            "open",
            () -> {
              exporter = exporters.get();
              Thread.currentThread().setContextClassLoader(exporter.getClass().getClassLoader());
              exporter.configure(context);
              exporter.open(this);
            });
    if (done) succeeded();
    return done;
  }

  /// Of one that could not be opened nothing stays, though many cannot be closed then.
  private void discard() {
    Exporter failed = exporter;
    exporter = null;
    if (failed != null) call("close after it could not be opened", failed::close);
    tasks.clear();
  }

  private boolean mayExport() {
    ExportPhase now = phase.get();
    return (now == ExportPhase.EXPORTING || now == ExportPhase.SOFT_PAUSED) && !isBackingOff();
  }

  private boolean isBackingOff() {
    return retryMs > 0 && System.nanoTime() - retryAtNanos < 0;
  }

  private boolean hasRecord() {
    if (current != null) return true;
    try {
      boolean isThere = take();
      if (retryMs > 0) succeeded();
      return isThere;
    } catch (IOException e) {
      failed("read records", e);
      backOff();
      return false;
    }
  }

  /// @return whether there is a record for it
  private boolean take() throws IOException {
    // Further than it has come itself only if it was disabled in between.
    long needless = distributed.getAsLong();
    for (StoredRecord next; !closing && (next = reader.next()) != null; ) {
      noteLoss();
      RecordTypes types = RecordTypes.of(next.kind(), next.valueType(), next.intent());
      // Others would not know what to do with it.
      boolean isForIt = types.isKnown() || exporter instanceof JsonLinesExporter;
      if (next.position() > needless && isForIt && context.accepts(types)) {
        current = records.of(next, types);
        return true;
      }
      passed = next.position();
      acknowledgePassed();
    }
    acknowledgePassed();
    return false;
  }

  /// Once it has all that it was given, it need not say that it has no use for what came then.
  private void acknowledgePassed() {
    if (acknowledged >= given && passed > acknowledged) updateLastExportedRecordPosition(passed);
  }

  private void noteLoss() {
    long lost = reader.takeLost();
    if (lost == 0) return;
    LOG.error(
        "Exporter '{}' of partition {} has missed the records of {} positions: it was too far behind, and no more is kept than skep.broker.exporting.backlogSize allows",
        settings.id(),
        partitionId,
        lost);
  }

  private void export() {
    TypedRecord record = current;
    given = record.getPosition();
    if (call(() -> "take record " + given, () -> exporter.export(record))) {
      current = null;
      if (retryMs > 0) succeeded();
    } else {
      backOff();
    }
  }

  private void succeeded() {
    if (!problem.isEmpty())
      LOG.info("Exporter '{}' of partition {} goes on", settings.id(), partitionId);
    problem = "";
    retryMs = 0;
  }

  private void runDueTasks() {
    for (Runnable task; !closing && (task = tasks.next()) != null; ) {
      if (!call("run a task", task::run)) {
        failedTask = task.getClass();
      } else if (task.getClass() == failedTask) {
        failedTask = null;
        // Else there is other trouble by now.
        if (retryMs == 0) succeeded();
      }
    }
  }

  private void backOff() {
    retryMs = retryMs == 0 ? FIRST_RETRY_MS : Math.min(2 * retryMs, LAST_RETRY_MS);
    retryAtNanos = System.nanoTime() + retryMs * NANOS_PER_MS;
  }

  private void rest() {
    long nanos = Math.min(REST_NANOS, tasks.nanosToNext());
    if (isBackingOff()) nanos = Math.min(nanos, retryAtNanos - System.nanoTime());
    resting = true;
    // What has come before this is seen now, and what comes later wakes it.
    if (!closing && nanos > 0 && !hasNews()) LockSupport.parkNanos(this, nanos);
    resting = false;
  }

  private boolean hasNews() {
    return mayExport() && (current != null || reader.hasNext());
  }

  @FunctionalInterface
  private interface Call {
    void run() throws Exception;
  }

  private boolean call(String what, Call call) {
    return call(() -> what, call);
  }

  /// Calls the exporter, which may throw whatever it likes.
  ///
  /// @param what is asked only if it fails
  private boolean call(Supplier<String> what, Call call) {
    busySinceNanos = System.nanoTime() | 1;
    try {
      call.run();
      return true;
    } catch (Throwable e) {
      failed(what.get(), e);
      return false;
    } finally {
      busySinceNanos = 0;
    }
  }

  private void failed(String what, Throwable e) {
    boolean isNew = problem.isEmpty();
    problem = "expected to %s, but: %s".formatted(what, e);
    if (isNew)
      LOG.error(
          "Exporter '{}' of partition {}: expected to {}, but it failed. What it does not have is kept for it",
          settings.id(),
          partitionId,
          what,
          e);
  }

  // ---- from any thread

  /// There may be something to do.
  void wake() {
    if (resting) LockSupport.unpark(thread);
  }

  /// Has it closed soon. Does not wait.
  void close() {
    closing = true;
    LockSupport.unpark(thread);
  }

  /// @return whether it has ended by then
  boolean awaitEnd(Duration timeout) throws InterruptedException {
    return ended.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
  }

  ExporterSettings settings() {
    return settings;
  }

  long acknowledged() {
    return acknowledged;
  }

  byte[] metadata() {
    return metadata;
  }

  /// What is wrong with it, empty if nothing is known to be.
  String problem() {
    return hangs() ? "it has been busy with one record for more than 30 s" : problem;
  }

  private boolean hangs() {
    long since = busySinceNanos;
    return since != 0 && System.nanoTime() - since > HANGS_NANOS;
  }

  /// Says so once if it does not come back. By one thread.
  void lookAfter() {
    long since = busySinceNanos;
    if (!hangs() || since == complainedOf) return;
    complainedOf = since;
    LOG.warn(
        "Exporter '{}' of partition {} has been busy with what follows record {} for more than 30 s. Its records are kept, and nobody else waits for it",
        settings.id(),
        partitionId,
        acknowledged);
  }

  // ---- what it may ask for

  @Override
  public void updateLastExportedRecordPosition(long position) {
    updateLastExportedRecordPosition(position, null);
  }

  @Override
  public synchronized void updateLastExportedRecordPosition(long position, byte[] metadata) {
    if (metadata != null) this.metadata = metadata.clone();
    if (position > acknowledged) acknowledged = position;
  }

  @Override
  public long getLastExportedRecordPosition() {
    return acknowledged;
  }

  @Override
  public ScheduledTask scheduleCancellableTask(Duration delay, Runnable task) {
    ScheduledTask scheduled = tasks.add(delay, task);
    if (Thread.currentThread() != thread) LockSupport.unpark(thread);
    return scheduled;
  }

  @Override
  public Optional<byte[]> readMetadata() {
    return metadata.length == 0 ? Optional.empty() : Optional.of(metadata.clone());
  }
}
